"""The part `requests`: sends the same raw requests to Kafka and to `brokerscope serve`."""

from __future__ import annotations

import argparse
import json
import sys
import traceback
from collections import Counter
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from rig import differences, releases
from rig.clusters import Brokerscope, Cluster, ClusterError, Kafka, wait_until
from rig.session import Case, Script, Session
from rig.wire import Api, load_apis
from scripts import all_scripts, settings_for

HERE = Path(__file__).resolve().parent
RECORDED = HERE / "recorded"
# With seed 17, a producer resends a batch after five newer ones of its client.id.
RECORDED_SEEDS = (*range(1, 9), 17)
LATER_SECTION = "## Responses that differ from a later release's"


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
    must_exist: Sequence[differences.Listed],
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
    problems += differences.outdated(must_exist, found)
    print(f"{len(kafka)} cases, {len(kafka.keys() - headings.keys())} agree with Kafka")
    for heading, count in sorted(Counter(headings.values()).items()):
        print(f"  {heading}: {count}")
    return problems


def scripts_of(options: argparse.Namespace) -> list[Script]:
    """Scripts with random steps can be played only once."""
    return list(all_scripts(options.seeds or RECORDED_SEEDS, options.kafka))


def names(options: argparse.Namespace) -> list[str]:
    return [script.name for script in scripts_of(options)]


def by_script(cases: Mapping[str, Case]) -> dict[str, dict[str, Case]]:
    scripts: dict[str, dict[str, Case]] = {}
    for name, case in cases.items():
        scripts.setdefault(name.partition("/")[0], {})[name] = replace(case, request=None)
    return scripts


def load(release: str) -> dict[str, Case]:
    """A later release has stored only the scripts in which it differs from the default one."""
    scripts = by_script(differences.load(RECORDED))
    scripts |= by_script(differences.load(RECORDED / release))
    return {name: case for cases in scripts.values() for name, case in cases.items()}


def save(release: str, cases: Mapping[str, Case]) -> None:
    if release == releases.DEFAULT:
        differences.save(RECORDED, cases)
        return
    default = by_script(differences.load(RECORDED))
    own = [each for script, each in by_script(cases).items() if each != default.get(script)]
    (RECORDED / release).mkdir(exist_ok=True)
    differences.save(RECORDED / release, {name: each[name] for each in own for name in each})


def is_right_verdict(report: Mapping[str, Any], dropped: int) -> bool:
    """A record with a reused sequence number is lost, and was told another record's offset."""
    if dropped == 0:
        return bool(report["verdict"] == "as-expected")
    # Kafka allows some other losses, such as those with acks=0.
    failing = {
        row["name"]: sum(one["count"] for one in row["violations"] if not one["allowed"])
        for row in report["checks"]
        if not row["holds"]
    }
    return bool(
        report["verdict"] == "not-as-expected"
        and failing.pop("lost-acked", 0) == dropped
        and failing.pop("inconsistent-offset", 0) <= dropped
        and not failing
    )


def play_side(options: argparse.Namespace, is_kafka: bool, problems: list[str]) -> dict[str, Case]:
    """Starts one cluster for each set of broker settings that the chosen scripts need."""
    apis, cases = load_apis(options.jars), {}
    chosen = [script for script in scripts_of(options) if fnmatchcase(script.name, options.only)]
    for own in dict.fromkeys(script.settings for script in chosen):
        settings = settings_for(options.kafka) | dict(own)
        scripts = [script for script in chosen if script.settings == own]
        if is_kafka:
            print(f"playing {len(scripts)} scripts on Kafka {options.kafka}", file=sys.stderr)
            with Kafka(options.jars, settings) as real:
                cases |= play(real, apis, scripts, problems)
            continue
        with Brokerscope(options.brokerscope, settings, version=options.kafka) as simulated:
            cases |= play(simulated, apis, scripts, problems)
            report = simulated.ask({"end": True})[0]["report"]
        if not is_right_verdict(report, sum(simulated.dropped_batches)):
            problems.append(f"the verdict of serve is {report['verdict']}:\n{json.dumps(report)}")
    return cases


def check(options: argparse.Namespace) -> list[str]:
    def is_chosen(name: str) -> bool:
        return fnmatchcase(name.partition("/")[0], options.only)

    problems: list[str] = []
    is_default = options.kafka == releases.DEFAULT
    if options.stored and not is_default and not (RECORDED / options.kafka).is_dir():
        return [f"no responses of Kafka {options.kafka} are stored"]
    stored = load(options.kafka)
    if options.stored:
        kafka = {name: case for name, case in stored.items() if is_chosen(name)}
    else:
        kafka = play_side(options, True, problems)
        if options.record and not problems:
            others = {name: case for name, case in stored.items() if not is_chosen(name)}
            save(options.kafka, others | kafka)
    here = play_side(options, False, problems)
    complete = options.only == "*"
    if complete and not problems:
        problems += uncovered(load_apis(options.jars), here)
    listed = differences.read_listed(differences.PAGE)
    later = [] if is_default else differences.read_listed(differences.PAGE, LATER_SECTION)
    # The list for later releases is that of the newest one, whose responses are stored.
    must_exist = listed if is_default else later * (RECORDED / options.kafka).is_dir()
    return problems + judge(kafka, here, listed + later, must_exist if complete else [])
