"""Runs the built programs on bad networks, with their default timeouts. Needs root.

python3 tests/stages/networks [WORD...]    runs the cases that have one of these words in their names; by default, all

It first enters namespaces of its own, so no packet leaves them and no process outlives the run.
TESTS_PROGRAMS names another built copy of the repository, to see a case fail with an earlier version.
"""

import os
import signal
import sys
import tempfile
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import device_cases
import server_cases
from world import World

# The cases mostly wait for their lines.
AT_ONCE = 4


def play(case, world):
    began = time.monotonic()
    try:
        case(world)
        failure = ""
    except Exception:
        failure = "\n" + traceback.format_exc(limit=-2)
    print(f"{'FAILED' if failure else 'passed'} {time.monotonic() - began:4.0f} s  {case.__name__}{failure}", flush=True)
    return not failure


def main(words):
    # A shell's background job ignores Ctrl-C, and the programs would inherit that.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    named = {**vars(device_cases), **vars(server_cases)}
    cases = [case for name, case in named.items() if name.startswith("test_") and any(word in name for word in words or [""])]
    with tempfile.TemporaryDirectory(prefix="custodian-networks.", ignore_cleanup_errors=True) as folder:
        world = World(Path(folder))
        with ThreadPoolExecutor(AT_ONCE) as pool:
            passed = sum(pool.map(lambda case: play(case, world), cases))
    print(f"{passed} of {len(cases)} cases passed")
    return 0 if 0 < passed == len(cases) else 1


if sys.argv[1:2] != ["--inside"]:
    namespaces = ["--net", "--mount", "--pid", "--mount-proc", "--kill-child"]
    os.execvp("unshare", ["unshare", *namespaces, sys.executable, "-B", sys.argv[0], "--inside", *sys.argv[1:]])
sys.exit(main(sys.argv[2:]))
