"""The part `outcomes`: compares what a scenario does on Kafka with `brokerscope run`."""

from __future__ import annotations

import argparse
import fnmatch
import os
import sys
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from . import generator, stored, table
from .agreement import Grade, compare
from .playable import reason_not_playable
from .playing import Player
from .scenarios import Plan, Program, Scenario
from .table import Status
from rig import differences, releases
from rig.clusters import ClusterError

HERE = Path(__file__).resolve().parent
RECORDED = HERE / "recorded"
RECORDED_SEEDS = range(1, 101)
LOGS = HERE.parents[2] / "build/conformance"
SECTION = "## Scenarios that differ from Kafka"

Sources = Mapping[str, list[str] | Plan]


def sources(options: argparse.Namespace) -> Sources:
    """`--only` can also be the path of a scenario file."""
    if Path(options.only).is_file():
        return {options.only: [options.only]}
    drawn = {f"random-{seed}": generator.scenario(seed) for seed in options.seeds or RECORDED_SEEDS}
    if options.seeds:
        return drawn
    files = sorted(HERE.parent.glob("scenarios/*.yaml"))
    return {**Program(options.brokerscope).library(), **{f.stem: [str(f)] for f in files}, **drawn}


def names(options: argparse.Namespace) -> list[str]:
    return list(sources(options))


def load(program: Program, chosen: Sources) -> list[Scenario]:
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(program.load, chosen, chosen.values()))


def load_own(options: argparse.Namespace, program: Program) -> Scenario:
    """Exits with code 2 unless the user's file can be played."""
    try:
        scenario = program.load(options.only, [options.only])
        if options.stored or options.record or options.update_docs:
            problem = f"to store its result, move it to {HERE.parent / 'scenarios'}"
        elif reason := reason_not_playable(scenario.plan):
            problem = f"not playable: {reason}"
        else:
            return scenario
    except ClusterError as error:
        problem = str(error).strip()
    print(f"conformance: {options.only}: {problem}", file=sys.stderr)
    sys.exit(2)


def statuses_of(
    program: Program, scenarios: Iterable[Scenario], results: Mapping[str, stored.Result]
) -> dict[str, Status]:
    def status(scenario: Scenario) -> tuple[str, Status]:
        result = results.get(scenario.name)
        if reason := reason_not_playable(scenario.plan):
            return scenario.name, Status(f"not playable: {reason}")
        if not result or result.digest != scenario.digest:
            return scenario.name, Status(table.CHANGED if result else table.NOT_PLAYED)
        agreement = compare(program, scenario, result.outcome)
        text = table.WORDS[agreement.grade]
        return scenario.name, Status(text, result.version, agreement, tuple(result.outcome))

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return dict(pool.map(status, scenarios))


def judge(
    statuses: Mapping[str, Status], listed: Sequence[differences.Listed], complete: bool
) -> list[str]:
    agreements = [status.agreement for status in statuses.values() if status.agreement]
    found = [each for agreement in agreements for each in agreement.differences]
    problems = [
        f"{each.case}: {each.field}\n  Kafka:       {each.kafka:.300}\n"
        f"  Brokerscope: {each.here:.300}"
        for each in found
        if not any(row.covers(each) for row in listed)
    ]
    return problems + (differences.outdated(listed, found) if complete else [])


def summarize(statuses: Mapping[str, Status], is_detailed: bool) -> None:
    print(f"{len(statuses)} scenarios and variants")
    counts = Counter(status.text.partition(":")[0] for status in statuses.values())
    for text, count in counts.most_common():
        print(f"  {text}: {count}")
    for name, status in statuses.items():
        grade = status.agreement.grade if status.agreement else None
        if is_detailed or grade in (Grade.DIFFERS, Grade.IN_RANGE):
            print(f"{name}: {status.text}")


def play(
    options: argparse.Namespace, program: Program, scenarios: Sequence[Scenario]
) -> tuple[dict[str, stored.Result], list[str]]:
    """Records each result immediately, so that an interrupted run is not in vain."""
    results: dict[str, stored.Result] = {}
    known = names(options)

    def keep(name: str, result: stored.Result) -> None:
        results[name] = result
        if options.record:
            kept = {key: each for key, each in stored.load(RECORDED).items() if key in known}
            stored.save(RECORDED, kept | results)

    def is_playable(plan: Plan) -> bool:
        line = releases.line_of(plan["cluster"].get("version", releases.DEFAULT))
        return line == releases.line_of(options.kafka) and not reason_not_playable(plan)

    playable = [each for each in scenarios if is_playable(each.plan)]
    errors = Player(program, options.jars, LOGS, keep).play_all(playable) if playable else []
    return results, errors


def check(options: argparse.Namespace) -> list[str]:
    program, every = Program(options.brokerscope), sources(options)
    if Path(options.only).is_file():
        scenarios = [load_own(options, program)]
    else:
        scenarios = load(program, {n: every[n] for n in fnmatch.filter(every, options.only)})
    if options.stored or options.update_docs and not options.record:
        results, problems = stored.load(RECORDED), []
    else:
        results, problems = play(options, program, scenarios)
        # The scenarios of other releases were not played now.
        kept = stored.load(RECORDED).items()
        results = {name: each for name, each in kept if each.version != options.kafka} | results
    statuses = statuses_of(program, scenarios, results)
    complete = options.only == "*" and not options.seeds
    summarize(statuses, is_detailed=options.only != "*")
    # One play on Kafka can agree by chance, so only stored results make an entry outdated.
    listed = differences.read_listed(differences.PAGE, SECTION)
    problems += judge(statuses, listed, complete and (options.stored or options.record))
    if options.record or options.update_docs:
        if not complete:
            every = sources(argparse.Namespace(**vars(options) | {"only": "*", "seeds": None}))
            statuses = statuses_of(program, load(program, every), stored.load(RECORDED))
        table.write(statuses, program.fingerprints())
    elif complete and options.stored:
        problems += table.check(statuses, program.fingerprints())
    return problems
