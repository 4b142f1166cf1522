"""The part `programs`: whatever passes on Kafka must pass on `brokerscope serve`. See
docs/verification.md."""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase

from . import dump_log, java_suites
from .isolated import BROKERSCOPE, KAFKA, NO_CLUSTER, SUITES, Job, log_of, run_isolated
from .suite import HERE, PASS, ROOT, Suite

RECORDED = HERE / "recorded"
PAGE = ROOT / "docs/reference/differing-responses.md"
SECTION = "## Programs that work only on Kafka"
DEFINITIONS = "configs"


def read_listed(page: str) -> list[str]:
    """The patterns in the rows `| tests | reason |` of SECTION."""
    section = page.partition(SECTION)[2].partition("\n## ")[0]
    cells = re.findall(r"^\| (`.+?`) \| \w.+ \|$", section, re.MULTILINE)
    return [pattern for cell in cells for pattern in re.findall("`(.+?)`", cell)]


def covers(pattern: str, test: str) -> bool:
    """A pattern for a test includes its subtests."""
    return fnmatchcase(test, pattern) or fnmatchcase(test, f"{pattern}/*")


def load(suite: str) -> dict[str, str]:
    file = RECORDED / f"{suite}.txt"
    lines = file.read_text().splitlines() if file.exists() else []
    return {test: outcome for outcome, test in (line.split(" ", 1) for line in lines)}


def save(suite: str, outcomes: Mapping[str, str]) -> None:
    lines = (f"{outcome} {test}\n" for test, outcome in sorted(outcomes.items()))
    (RECORDED / f"{suite}.txt").write_text("".join(lines))


def required(suite: str, kafka: Mapping[str, str], listed: Sequence[str]) -> list[str]:
    """What must pass. A test fails with its subtests, so a listed subtest excuses it too."""
    passed = [test for test, outcome in kafka.items() if outcome == PASS]
    excused = [test for test in passed if any(covers(each, f"{suite}/{test}") for each in listed)]
    return [test for test in passed if not any(f"{e}/".startswith(f"{test}/") for e in excused)]


def judge(
    suite: str, kafka: Mapping[str, str], here: Mapping[str, str], listed: Sequence[str]
) -> list[str]:
    problems = [
        f"{suite}/{test} passes on Kafka, but not on Brokerscope. "
        f"See {log_of(BROKERSCOPE, suite, test).relative_to(ROOT)}"
        for test in required(suite, kafka, listed)
        if here.get(test) != PASS
    ]
    for pattern in listed:
        # Subtests of a failing test may pass.
        named = [test for test in kafka if fnmatchcase(f"{suite}/{test}", pattern)]
        problems += [
            f"{PAGE.name} lists {suite}/{test}, which passes on Brokerscope"
            for test in named
            if here.get(test) == PASS and test.rpartition("/")[0] not in named
        ]
    return problems


def stale(suite: str, kafka: Mapping[str, str], listed: Sequence[str]) -> list[str]:
    passed = [f"{suite}/{test}" for test, outcome in kafka.items() if outcome == PASS]
    return [
        f"{PAGE.name} lists {pattern}, which does not pass on Kafka"
        for pattern in listed
        if pattern.startswith(f"{suite}/") and not any(covers(pattern, test) for test in passed)
    ]


def run_on_kafka(suite: Suite, tests: list[str], options: argparse.Namespace) -> dict[str, str]:
    if suite.has_offline_tests:
        print(f"{suite.name}: finding the tests that need a broker", file=sys.stderr)
        offline = run_isolated(Job(suite.name, NO_CLUSTER, tests)).outcomes
        tests = [test for test in tests if offline[test] != PASS]
    print(f"{suite.name}: running {len(tests)} tests on Kafka", file=sys.stderr)
    passed_before = [test for test, outcome in load(suite.name).items() if outcome == PASS]
    job = Job(suite.name, KAFKA, tests, str(options.jars.resolve()), passed_before)
    return run_isolated(job).outcomes


def check_suite(suite: Suite, options: argparse.Namespace) -> list[str]:
    def is_chosen(test: str) -> bool:
        top = f"{suite.name}/{test.partition('/')[0]}"
        return fnmatchcase(suite.name, options.only) or fnmatchcase(top, options.only)

    print(f"{suite.name}: installing", file=sys.stderr)
    suite.install()
    stored = load(suite.name)
    others = {test: outcome for test, outcome in stored.items() if not is_chosen(test)}
    if options.stored:
        kafka = {test: outcome for test, outcome in stored.items() if is_chosen(test)}
    else:
        kafka = run_on_kafka(suite, list(filter(is_chosen, suite.tests())), options)
    if options.record:
        save(suite.name, others | kafka)
    passed = [test for test, outcome in kafka.items() if outcome == PASS]
    if not passed:
        return [f"{suite.name}: no test passes on Kafka, so nothing was compared"]
    listed = read_listed(PAGE.read_text())
    tests = sorted({test.partition("/")[0] for test in passed})
    print(f"{suite.name}: running {len(tests)} tests on Brokerscope", file=sys.stderr)
    program, must_pass = str(options.brokerscope.resolve()), required(suite.name, kafka, listed)
    here = run_isolated(Job(suite.name, BROKERSCOPE, tests, program, must_pass))
    both = sum(here.outcomes.get(test) == PASS for test in passed)
    print(f"{suite.name}: {len(passed)} tests and subtests pass on Kafka, and {both} of them here")
    if here.repeated:
        print("  repeated:", *here.repeated)
    problems = judge(suite.name, kafka, here.outcomes, listed)
    if here.verdict != "as-expected":
        report = log_of(BROKERSCOPE, suite.name, "report").relative_to(ROOT)
        problems.append(f"{suite.name}: the verdict of serve is {here.verdict}. See {report}")
    return problems + stale(suite.name, others | kafka, listed)


def check_definitions(options: argparse.Namespace) -> list[str]:
    """tests/core/config compares Brokerscope with the stored definitions."""
    if options.stored:
        return []
    file, text = RECORDED / f"{DEFINITIONS}.txt", java_suites.config_definitions(options.jars)
    if options.record:
        file.write_text(text)
    print(f"{DEFINITIONS}: Kafka defines {len(text.splitlines())} settings")
    if text == file.read_text():
        return []
    return [f"{file.relative_to(ROOT)} differs from Kafka's definitions; use --record"]


def names_of(suite: str) -> list[str]:
    """A suite that is not installed yet has only its stored tests."""
    tests = sorted({*load(suite), *SUITES[suite].tests()})
    return [suite, *(f"{suite}/{test}" for test in tests if "/" not in test)]


def names(_: argparse.Namespace) -> list[str]:
    return [DEFINITIONS, dump_log.NAME, *(name for suite in SUITES for name in names_of(suite))]


def check(options: argparse.Namespace) -> list[str]:
    problems = check_definitions(options) if fnmatchcase(DEFINITIONS, options.only) else []
    if fnmatchcase(dump_log.NAME, options.only) and not options.stored:
        problems += dump_log.check(options.brokerscope, options.jars)
    for suite in SUITES.values():
        if any(fnmatchcase(name, options.only) for name in names_of(suite.name)):
            problems += check_suite(suite, options)
    return problems
