#!/usr/bin/env python3
"""Sums up the results of tests/run.sh. Exit status 0 only if every part ended well, and every test passed or may be skipped.

The folder has PART/PART.trx or PART.xml for each part, and PART.status with the exit status and the seconds of each part that has ended.
PART.pattern has the names that Vitest was to run, and PART.listed those that the gate lists.
The parts Node.Slow and Node.Postgres are further passes of Node.
"""
import argparse
import glob
import os
import re
import sys
import xml.etree.ElementTree as xml
from collections import defaultdict
from pathlib import Path

# A test may be skipped for these reasons only. In a container, even root may be unable to mount a small or a failing disk.
MAY_SKIP = ["needs root"]
# Without root, tests/lib/tools.sh may be unable to download these programs.
if os.geteuid() != 0:
    MAY_SKIP += ["needs promtool", "needs nginx", "needs pgbouncer"]
SLOWEST = 10
NAMESPACE = {"t": "http://microsoft.com/schemas/VisualStudio/TeamTest/2010"}


def seconds(duration):
    hours, minutes, rest = duration.split(":")
    return int(hours) * 3600 + int(minutes) * 60 + float(rest)


def tests_of(folder, part):
    """Yields the name, outcome, seconds and message of each test of a project."""
    for file in glob.glob(f"{glob.escape(folder)}/{part}/{part}.trx"):
        for result in xml.parse(file).iterfind(".//t:UnitTestResult", NAMESPACE):
            message = " ".join(text.strip() for text in result.itertext() if text.strip())
            name = result.get("testName").removeprefix("Custodian.")
            yield name, result.get("outcome"), seconds(result.get("duration", "0:0:0")), message


def web_tests_of(folder, part):
    """The same from a report of Vitest. It also calls the tests skipped whose names do not match the pattern."""
    for file in glob.glob(f"{glob.escape(folder)}/{part}.xml"):
        pattern = Path(f"{folder}/{part}.pattern").read_text(encoding="utf-8").strip()
        for case in xml.parse(file).iter("testcase"):
            is_skipped = case.find("skipped") is not None
            outcome = "Failed" if case.find("failure") is not None else "NotExecuted" if is_skipped else "Passed"
            if not is_skipped or re.search(pattern, case.get("name")):
                yield f"{case.get('classname')}: {case.get('name')}", outcome, float(case.get("time", "0")), ""


def hung(folder, part):
    """The tests that were running when a project's process was ended because it hung."""
    lines = (line for log in Path(folder, part).glob("*_hang.log") for line in log.read_text(encoding="utf-8").splitlines())
    return sorted(line.partition("] ")[2].removeprefix("Custodian.") for line in lines)


def ending_of(folder, part):
    """The exit status and the seconds of a part; None if it did not run to its end."""
    if not os.path.exists(f"{folder}/{part}.status"):
        return None
    with open(f"{folder}/{part}.status", encoding="utf-8") as file:
        return tuple(map(int, file.read().split()))


def results_of(folder, part, is_filtered):
    """The tests of a part. A part that ended badly always has one that failed."""
    ending = ending_of(folder, part)
    if ending is None:
        return [(f"{part} (it did not run to its end)", "Failed", 0, "")]
    status, took = ending
    if part == "Packages":
        return [("tests/suites/packages.sh", "Passed" if status == 0 else "Failed", took, "")]
    tests = [*tests_of(folder, part), *web_tests_of(folder, part)]
    tests += [(f"{name} (it hung)", "Failed", 0, "") for name in hung(folder, part)]
    if part.endswith(".Postgres"):
        tests = [(f"{name} (over PostgreSQL)", *rest) for name, *rest in tests]
    if status != 0 and all(outcome != "Failed" for _, outcome, _, _ in tests):
        tests.append((f"{part} (it ended with status {status}; see {part}.log)", "Failed", 0, ""))
    for listed in [] if is_filtered else Path(folder).glob(f"{part}.listed"):
        missing = [name for name in listed.read_text(encoding="utf-8").split() if not any(name in test[0] for test in tests)]
        tests += [
            (f"{part} (tests/gate.txt lists {name.lstrip('.')}, but no slow test has that name)", "Failed", 0, "") for name in missing
        ]
    if not tests and not is_filtered:
        tests.append((f"{part} (it has no results; see {part}.log)", "Failed", 0, ""))
    return tests


def times_by_file(by_part):
    """The seconds, name and tests of each file, slowest first. A class of C# counts as a file. Tests that run at once each count."""
    files = defaultdict(list)
    for part, tests in by_part.items():
        for name, _, took, _ in tests:
            file, test = name.split(": ", 1) if part.startswith("Web") else name.split("(")[0].rsplit(".", 1)
            files[f"{part} {file.rpartition('.Tests.')[2]}"].append((took, test))
    return sorted(((sum(took for took, _ in tests), file, sorted(tests, reverse=True)) for file, tests in files.items()), reverse=True)


def keep_times(path, files):
    """Writes the time of each file, and of its tests that take a second or more. Prints the slowest files."""
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("w", encoding="utf-8") as kept:
        for total, file, tests in files:
            print(f"{total:7.1f} s  {file}", *(f"{took:14.1f} s  {test}" for took, test in tests if took >= 1), sep="\n", file=kept)
    print(f"the slowest files; {path} has all:", *(f"{total:8.1f} s  {file}" for total, file, _ in files[:SLOWEST]), sep="\n")


def print_times(folder, by_part, installing, building, everything):
    rows = [("installing", installing, ""), ("building", building, "")]
    rows += [(part, (ending_of(folder, part) or (0, 0))[1], f"{len(tests):6} tests") for part, tests in by_part.items()]
    print("the time of each part; up to three run at once:")
    for name, took, count in [*rows, ("everything", everything, "")]:
        print(f"  {name:16} {took // 60:3} min {took % 60:2} s {count}".rstrip())


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder")
    parser.add_argument("--parts", nargs="+", required=True, help="the parts that were to run")
    parser.add_argument("--seconds", nargs=3, type=int, required=True, help="of the installation, of the build, and of the whole run")
    parser.add_argument("--filtered", action="store_true", help="filters chose the tests, so a part may have none")
    parser.add_argument("--times", type=Path, required=True, help="the file that gets the times of a run that has passed")
    run = parser.parse_args()
    by_part = {part: results_of(run.folder, part, run.filtered) for part in run.parts}
    tests = [test for of_part in by_part.values() for test in of_part]
    if not tests:
        print("no test matches; tests/run.sh --all and tests/long.sh have more")
        return 1
    skipped = [(name, reason) for name, outcome, _, reason in tests if outcome == "NotExecuted"]
    failed = [name for name, outcome, _, _ in tests if outcome not in ("Passed", "NotExecuted")]
    forbidden = [f"{name}: {reason}" for name, reason in skipped if not any(re.search(rf"\b{allowed}\b", reason) for allowed in MAY_SKIP)]
    passed = len(tests) - len(skipped) - len(failed)
    has_passed = passed > 0 and not failed and not forbidden
    if has_passed:
        keep_times(run.times, times_by_file({part: tests for part, tests in by_part.items() if part != "Packages"}))
    for test in failed:
        print(f"failed: {test}")
    for test in forbidden:
        print(f"must not be skipped: {test}")
    print_times(run.folder, by_part, *run.seconds)
    print(f"{passed} passed, {len(failed)} failed, {len(skipped)} skipped")
    return 0 if has_passed else 1


sys.exit(main())
