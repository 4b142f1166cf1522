"""The part `requests`: sends the same raw requests to Kafka and to `brokerscope serve`."""

from __future__ import annotations

import argparse
import json
import sys
import traceback
from collections import Counter
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase
from pathlib import Path

from rig import differences
from rig.clusters import Brokerscope, Cluster, ClusterError, Kafka, wait_until
from rig.session import Case, Script, Session
from rig.wire import Api, load_apis
from scripts import SETTINGS, all_scripts

HERE = Path(__file__).resolve().parent
RECORDED = HERE / "recorded"
# With seed 17, a producer resends a batch after five newer ones of its client.id.
RECORDED_SEEDS = (*range(1, 9), 17)


def play(
    cluster: Cluster, apis: Mapping[str, Api], scripts: Sequence[Script], problems: list[str]
) -> dict[str, Case]:
    def run(script: Script) -> dict[str, Case]:
        session = Session(cluster, apis, script)
        try:
            script.run(session)
        except (ClusterError, LookupError, OSError, ValueError):
            problems.append(
                f"{script.name} stopped on {type(cluster).__name__}:\n{traceback.format_exc(-3)}"
            )
        finally:
            session.disconnect()
        return session.cases

    def await_brokers(s: Session) -> None:
        wait_until(
            "all brokers are unfenced",
            lambda: all(
                len(s.ask("Metadata", broker).get("Brokers", [])) == 3 for broker in s.brokers
            ),
            120,
        )

    run(Script("start", await_brokers, max))
    pool = ThreadPoolExecutor(6)
    try:
        results = list(pool.map(run, [script for script in scripts if not script.alone]))
    finally:
        pool.shutdown(wait=False, cancel_futures=True)
    results += [run(script) for script in scripts if script.alone]
    return {name: case for cases in results for name, case in cases.items()}


def uncovered(apis: Mapping[str, Api], cases: Mapping[str, Case]) -> list[str]:
    """Every API that Brokerscope advertises needs cases at its lowest and highest version."""
    covered = {(case.api, case.version) for case in cases.values()}
    by_key = {api.key: api for api in apis.values()}
    missing = []
    for row in cases["cluster-metadata-highest/api-versions"].response["ApiKeys"]:
        api = by_key[row.get("ApiKey", 0)]
        # Brokers advertise Produce 0 without supporting it (KAFKA-18659).
        for version in (max(row.get("MinVersion", 0), api.versions[0]), row.get("MaxVersion", 0)):
            if (api.name, version) not in covered:
                missing.append(f"no case sends {api.name} {version}")
    return missing


def judge(
    kafka: Mapping[str, Case],
    here: Mapping[str, Case],
    listed: Sequence[differences.Listed],
    complete: bool,
) -> list[str]:
    """Prints a summary, and returns what the documentation gets wrong."""
    found = list(differences.compare(kafka, here))
    problems: list[str] = []
    headings: dict[str, str] = {}
    for each in found:
        if row := next((row for row in listed if row.covers(each)), None):
            headings.setdefault(each.case, row.heading)
            continue
        headings[each.case] = "Not listed"
        problem = (
            f"{each.case}: {each.field}\n  Kafka:       {json.dumps(each.kafka):.600}\n"
            f"  Brokerscope: {json.dumps(each.here):.600}"
        )
        if each.case in here:
            problem += f"\n  version {here[each.case].version}: {here[each.case].request!s:.400}"
        problems.append(problem)
    problems += differences.outdated(listed, found) if complete else []
    print(f"{len(kafka)} cases, {len(kafka.keys() - headings.keys())} agree with Kafka")
    for heading, count in sorted(Counter(headings.values()).items()):
        print(f"  {heading}: {count}")
    return problems


def names(options: argparse.Namespace) -> list[str]:
    return [script.name for script in all_scripts(options.seeds or RECORDED_SEEDS)]


def check(options: argparse.Namespace) -> list[str]:
    apis = load_apis(options.jars)

    def is_chosen(name: str) -> bool:
        return fnmatchcase(name.partition("/")[0], options.only)

    def scripts() -> list[Script]:
        every = all_scripts(options.seeds or RECORDED_SEEDS)
        return [script for script in every if is_chosen(script.name)]

    problems: list[str] = []
    stored = differences.load(RECORDED)
    if options.stored:
        kafka = {name: case for name, case in stored.items() if is_chosen(name)}
    else:
        print("starting Kafka", file=sys.stderr)
        with Kafka(options.jars, SETTINGS) as real:
            print(f"playing {len(scripts())} scripts on Kafka", file=sys.stderr)
            kafka = play(real, apis, scripts(), problems)
        if options.record and not problems:
            others = {name: case for name, case in stored.items() if not is_chosen(name)}
            differences.save(RECORDED, others | kafka)
    with Brokerscope(options.brokerscope, SETTINGS) as simulated:
        here = play(simulated, apis, scripts(), problems)
        report = simulated.ask({"end": True})[0]["report"]
    if report["verdict"] != "as-expected":
        problems.append(f"the verdict of serve is {report['verdict']}:\n{json.dumps(report)}")
    complete = options.only == "*"
    if complete and not problems:
        problems += uncovered(apis, here)
    return problems + judge(kafka, here, differences.read_listed(differences.PAGE), complete)
