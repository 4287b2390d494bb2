"""Runs a command at a terminal, and answers its questions as an operator does. Ends with the command's exit status.

at_terminal.py PASSPHRASE COMMAND...

If the command asks to choose a passphrase, the variable NEW_PASSPHRASE replaces PASSPHRASE from then on.
"""

import os
import pty
import re
import sys
import termios
import time

PROMPT = re.compile(rb"(Choose a passphrase for the clone file.*|The same again|Passphrase of the clone file): ")
CONFIRMATION = re.compile(rb"(attempts made since \S+ are forgotten)\s+> |This destroys (\S+) .*type its label: ", re.DOTALL)


def read(terminal):
    try:
        return os.read(terminal, 4096)
    except OSError:  # Linux reports the end of the command as an error.
        return b""


def await_hidden_input(terminal):
    for _ in range(100):
        if not termios.tcgetattr(terminal)[3] & termios.ECHO:
            return
        time.sleep(0.05)


def main(passphrase, *command):
    child, terminal = pty.fork()
    if child == 0:
        os.execvp(command[0], command)
    unanswered = b""
    while shown := read(terminal):
        os.write(sys.stdout.fileno(), shown)
        unanswered += shown
        if asked := CONFIRMATION.search(unanswered):
            unanswered = b""
            os.write(terminal, (asked[1] or asked[2]) + b"\r")
        elif asked := PROMPT.search(unanswered):
            if asked[1].startswith(b"Choose"):
                passphrase = os.environ.get("NEW_PASSPHRASE", passphrase)
            unanswered = b""
            await_hidden_input(terminal)
            os.write(terminal, passphrase.encode() + b"\r")
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
