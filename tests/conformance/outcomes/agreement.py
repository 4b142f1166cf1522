"""Decides whether Kafka's outcome is one that Brokerscope gives."""

from __future__ import annotations

import itertools
from dataclasses import dataclass
from enum import IntEnum

from .outcome import Outcome
from .scenarios import Program, Scenario
from .simulated import simulate
from rig.differences import Difference

# Kafka draws other random numbers, real nodes take a few milliseconds more, and real timers are
# not exact. More runs show which values depend on that.
OTHER_SEEDS = 7
LATENCIES = ("uniform(500us, 4ms)", "uniform(1ms, 15ms)")
CLIENT_PACES = (1, 1, 0.998, 1.002)
# A sequence of records with more values than this has too many for Kafka to hit one of them.
MOST_VALUES = 4


class Grade(IntEnum):
    DIFFERS = 0
    IN_RANGE = 1  # each value on its own is one that Brokerscope can give
    OTHER_SEED = 2  # the whole outcome is that of another seed
    SAME = 3


@dataclass(frozen=True)
class Agreement:
    grade: Grade
    differences: tuple[Difference, ...] = ()


def is_in_range(field: str, kafka: str, values: set[str]) -> bool:
    if field.startswith(("count of", "committed by")):
        numbers = [int(value or 0) for value in values]
        return min(numbers) <= int(kafka or 0) <= max(numbers)
    return kafka in values or len(values) > MOST_VALUES


def compare_with_range(name: str, kafka: Outcome, runs: list[Outcome]) -> Agreement:
    differences = []
    for field in sorted({field for outcome in (kafka, *runs) for field in outcome}):
        values = {run.get(field, "") for run in runs}
        if not is_in_range(field, kafka.get(field, ""), values):
            here = " or ".join(value or "none" for value in sorted(values))
            differences.append(Difference(name, field, kafka.get(field, "none"), here))
    return Agreement(Grade.DIFFERS if differences else Grade.IN_RANGE, tuple(differences))


def compare(program: Program, scenario: Scenario, kafka: Outcome) -> Agreement:
    seeds = (f"seed={seed}" for seed in itertools.count(scenario.document["seed"]))
    runs = []
    for grade in [Grade.SAME] + [Grade.OTHER_SEED] * OTHER_SEEDS:
        runs.append(simulate(program, scenario, next(seeds))[0])
        if runs[-1] == kafka:
            return Agreement(grade)
    for latency, pace in itertools.product(LATENCIES, CLIENT_PACES):
        paced = scenario.retimed(lambda time, pace=pace: time * pace, ["clients"])
        runs.append(simulate(program, paced, next(seeds), f"cluster.network.latency={latency}")[0])
        if runs[-1] == kafka:
            return Agreement(Grade.IN_RANGE)
    return compare_with_range(scenario.name, kafka, runs)
