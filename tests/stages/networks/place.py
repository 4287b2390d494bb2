"""Runs programs in a network namespace that has one line to the servers."""

import itertools
import os
import pty
import signal
import subprocess
import time

from line import Line, in_background

HUB = "10.0.0.1"
SILENT_NAME_SERVERS = ["10.0.0.51", "10.0.0.52"]

# It only ends a case that hangs.
PATIENCE_S = int(os.environ.get("TESTS_PATIENCE_S", 900))

numbers = itertools.count(1)


def ip(words):
    subprocess.run(["ip", *words.split()], check=True)


class Program:
    """A running program. All that it prints is in `said`."""

    def __init__(self, command, folder, variables, at_terminal=False):
        if at_terminal:
            self._input, own_input = output, own_output = pty.openpty()
            command = ["setsid", "--ctty", *command]
        else:
            (own_input, self._input), (output, own_output) = os.pipe(), os.pipe()
        self.process = subprocess.Popen(command, cwd=folder, env=variables, stdin=own_input, stdout=own_output, stderr=own_output)
        for end in {own_input, own_output}:
            os.close(end)
        self.said, self._has_ended = "", False
        in_background(self._listen, output)

    def type(self, line, is_last=False):
        os.write(self._input, f"{line}\n".encode())
        if is_last:
            os.close(self._input)
        return self

    def until(self, holds):
        deadline = time.monotonic() + PATIENCE_S
        while not (holds() or self._has_ended or time.monotonic() > deadline):
            time.sleep(0.05)
        assert holds(), self.said[-3000:]
        return self

    def says(self, words):
        return self.until(lambda: words in self.said)

    def ends(self):
        self.until(lambda: self._has_ended)
        return self.process.wait()

    def interrupt(self):
        self.process.send_signal(signal.SIGINT)
        self.ends()
        return self

    def succeeds(self):
        assert self.ends() == 0, self.said[-3000:]
        return self

    def fails(self, words):
        assert self.ends() != 0, self.said[-3000:]
        return self.says(words)

    def _listen(self, output):
        try:
            while part := os.read(output, 65536):
                self.said += part.decode(errors="replace")
        except OSError:  # Linux reports the end of a terminal as an error.
            pass
        self._has_ended = True


class Place:
    def __init__(self, world):
        number = next(numbers)
        self.name, address = f"place{number}", f"10.1.0.{number}"
        self.folder = world.folder / self.name
        self.folder.mkdir()
        self.variables = {**world.variables, "HOME": str(self.folder)}
        self.line = Line(self.name, f"hub{number}")
        ip(f"netns add {self.name}")
        ip(f"link set {self.name} netns {self.name}")
        ip(f"link set hub{number} up")
        ip(f"route add {address} dev hub{number}")
        self.ip("link set lo up")
        for words in "link set up", f"address add {address}", "route add default":
            self.ip(f"{words} dev {self.name}")
        self.use_name_servers(HUB)

    def ip(self, words):
        ip(f"-n {self.name} {words}")

    def use_name_servers(self, *addresses):
        (self.folder / "resolv.conf").write_text("".join(f"nameserver {address}\n" for address in addresses))

    def with_slow_lookups(self):
        self.use_name_servers(*SILENT_NAME_SERVERS, HUB)
        return self

    def with_dead_ipv6(self):
        self.ip(f"address add 2001:db8:1::2/64 dev {self.name} nodad")
        self.ip(f"-6 route add default dev {self.name}")
        return self

    def start(self, *command, at_terminal=False, **variables):
        inside = ["ip", "netns", "exec", self.name, "sh", "-c", 'mount --bind resolv.conf /etc/resolv.conf && exec "$@"', "sh"]
        return Program([*inside, *command], self.folder, {**self.variables, **variables}, at_terminal)
