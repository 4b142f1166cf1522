"""summary.py FOLDER SECONDS: prints the slowest tests and each stage's time from the files that
stages.sh wrote. Exits with 1 unless every stage finished and passed."""

from __future__ import annotations

import re
import sys
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

SLOWEST = 20
# Where pytest, GoogleTest and the browser tests start to say what went wrong.
CAUSE = re.compile(r"^(E  |FAILED |.*: Failure$)", re.MULTILINE)
CAUSE_LINES = 8


class Test(NamedTuple):
    seconds: float
    name: str
    result: str
    output: str


def read_test(case: ElementTree.Element) -> Test:
    # CTest also writes <skipped> for a test that could not start. That is a failure.
    is_skipped = any(one.get("message", "").startswith("SKIP_") for one in case.iter("skipped"))
    result = "failed"
    if case.get("status") == "run":
        result = "passed"
    elif is_skipped or case.get("status") == "disabled":
        result = "skipped"
    output = case.findtext("system-out", "")
    return Test(float(case.get("time", "0")), case.get("name", ""), result, output)


def print_cause(output: str) -> None:
    """The whole output is far above, among that of thousands of other tests."""
    if found := CAUSE.search(output):
        for line in output[found.start() :].splitlines()[:CAUSE_LINES]:
            print(f"    {line[:200]}")


def minutes(seconds: float) -> str:
    return "{:4}:{:02}".format(*divmod(round(seconds), 60))


def print_stage(file: Path) -> bool:
    """Returns whether the stage passed."""
    name, *lines = file.read_text().splitlines()
    if len(lines) < 2:
        print(f"{'':16} {name}: DID NOT FINISH")
        return False
    wall, user, system = map(float, lines[-2].split())
    passed = lines[-1] == "0"
    print(f"{minutes(wall)} {minutes(user + system)}  {name}{'' if passed else ': FAILED'}")
    return passed


def main() -> int:
    folder = Path(sys.argv[1])
    reports = [ElementTree.parse(file) for file in sorted(folder.glob("*.xml"))]
    tests = [read_test(case) for report in reports for case in report.iter("testcase")]
    if tests:
        print("\nSlowest tests")
    for test in sorted(tests, reverse=True)[:SLOWEST]:
        print(f"{minutes(test.seconds)}  {test.name}")
    print("\n   Time     CPU  Stage")
    stages = [print_stage(file) for file in sorted(folder.glob("*.stage"))]
    print(f"{minutes(float(sys.argv[2]))} {'':8} total\n")
    for test in tests:
        if test.result != "passed":
            print(f"{test.result}: {test.name}")
            print_cause(test.output)
    results = [test.result for test in tests]
    if tests:
        print(", ".join(f"{results.count(one)} {one}" for one in ("passed", "failed", "skipped")))
    return 0 if all(stages) else 1


if __name__ == "__main__":
    sys.exit(main())
