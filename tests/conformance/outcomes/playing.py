"""Plays many scenarios on Kafka at a time, and repeats those that disagree."""

from __future__ import annotations

import asyncio
import sys
import tempfile
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from . import host
from .agreement import Grade, compare
from .outcome import Outcome, outcome_of
from .scenarios import Program, Scenario
from .simulated import simulate
from .stage import Stage
from .stored import Result
from .table import WORDS
from rig.clusters import ClusterError
from rig.wire import load_apis

SLOWDOWN = 10
LONGEST_STALL = 0.8  # seconds; a longer one can make timeouts expire
# How many clusters run at a time in each round, and the best grade that is played again in it.
ROUNDS = ((16, Grade.SAME), (8, Grade.IN_RANGE), (6, Grade.IN_RANGE))
# It loads and compiles the code that the other scenarios need.
WARM_UP = {
    "scenario": "warm-up",
    "title": "Warm-up",
    "cluster": {
        "config": {"group.initial.rebalance.delay.ms": 0},
        "topics": {name: {"partitions": 2, "replication.factor": 3} for name in "tu"},
    },
    "clients": {
        "producer": {"send": {"topic": "t", "count": 600, "every": "5ms", "key": "{n}"}},
        "processor": {
            "consumer": {"group.id": "processor", "isolation.level": "read_committed"},
            "producer": {"transactional.id": "processor"},
            "subscribe": "t",
            "process": {"emit": "u", "commit": "in-transaction"},
        },
        **{
            protocol: {
                "consumer": {"group.id": protocol, "group.protocol": protocol},
                "subscribe": "t",
                "process": {"commit": "after"},
            }
            for protocol in ("classic", "consumer")
        },
    },
    "faults": [{"at": "3s", "do": {"shutdown": "broker-1"}, "for": "1s"}],
    "expect": {},
}


@dataclass
class Player:
    """`logs` gets the JVM's log and a timeline of each play."""

    program: Program
    jars: Path
    logs: Path
    keep: Callable[[str, Result], None]  # called for each result that is the best so far

    def __post_init__(self) -> None:
        self.apis = load_apis(self.jars)
        self.version = next(self.jars.glob("kafka_*.jar")).stem.partition("-")[2]
        self.grades: dict[str, Grade] = {}  # by digest
        self.errors: dict[str, str] = {}

    async def play(self, scenario: Scenario, number: int) -> tuple[Outcome, float]:
        """Also returns the longest time for which the machine stalled."""
        _, phases = await asyncio.to_thread(simulate, self.program, scenario)
        stage = Stage(self.host, self.apis, scenario.plan, self.scratch)
        try:
            events = await stage.play(phases, self.booting)
            return outcome_of(scenario.plan, events), stage.longest_stall
        finally:
            timeline = "".join(line + "\n" for line in stage.timeline)
            (self.logs / f"{Path(scenario.name).name}.{number}.txt").write_text(
                timeline, encoding="utf-8"
            )

    def outcome_when_slowed(self, scenario: Scenario) -> Outcome | None:
        """None if the slowed scenario cannot stand for the original, or takes too long."""
        outcome, phases = simulate(self.program, scenario.slowed(SLOWDOWN))
        is_short = phases.story < simulate(self.program, scenario)[1].story + 30
        is_alike = is_short and compare(self.program, scenario, outcome).grade > Grade.DIFFERS
        return outcome if is_alike else None

    async def attempt(self, alike: Sequence[Scenario], number: int) -> None:
        scenario = alike[0]
        best = self.grades.get(scenario.digest, Grade.DIFFERS)
        wanted = (
            await asyncio.to_thread(self.outcome_when_slowed, scenario) if number == 2 else None
        )
        slowed = SLOWDOWN if wanted else 1
        try:
            outcome, stall = await self.play(scenario.slowed(slowed), number)
            grade = (await asyncio.to_thread(compare, self.program, scenario, outcome)).grade
            if grade < Grade.OTHER_SEED and stall > LONGEST_STALL:
                raise ClusterError(f"the machine is too busy, and stalled for {stall:.1f} s")
        except (ClusterError, OSError) as error:
            self.errors[scenario.digest] = f"{scenario.name} stopped on Kafka: {error}"
            print(self.errors[scenario.digest], file=sys.stderr)
            return
        if wanted and outcome != wanted:
            print(f"{scenario.name}, play {number}: slowed in vain", file=sys.stderr)
            return
        print(f"{scenario.name}, play {number}: {WORDS[grade]}", file=sys.stderr)
        if grade > best or best == Grade.DIFFERS:
            self.grades[scenario.digest] = grade
            for each in alike:
                self.keep(each.name, Result(self.version, scenario.digest, number, slowed, outcome))

    async def play_round(self, groups: list[list[Scenario]], number: int, width: int) -> None:
        async def work() -> None:
            for alike in queue:
                await self.attempt(alike, number)

        queue = iter(groups)
        await asyncio.gather(*(work() for _ in range(width)))

    async def play_rounds(self, groups: list[list[Scenario]]) -> None:
        asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(32))
        self.booting = asyncio.Lock()
        memory = Path("/dev/shm")  # on a disk, one cluster's fsync calls delay all others
        with tempfile.TemporaryDirectory(dir=memory if memory.is_dir() else None) as scratch:
            self.scratch = Path(scratch)
            async with host.started(self.jars, self.scratch, self.logs / "jvm.log") as self.host:
                await self.play(self.program.load("warm-up", WARM_UP), 1)
                for number, (width, best) in enumerate(ROUNDS, 1):
                    left = [g for g in groups if self.grades.get(g[0].digest, -1) <= best]
                    await self.play_round(left, number, width)

    def play_all(self, scenarios: Sequence[Scenario]) -> list[str]:
        """Returns the errors of scenarios that never ran to their end."""
        groups: dict[str, list[Scenario]] = {}
        for scenario in scenarios:
            groups.setdefault(scenario.digest, []).append(scenario)

        def length(alike: list[Scenario]) -> float:
            phases = simulate(self.program, alike[0])[1]
            return phases.story + phases.settle

        self.logs.mkdir(parents=True, exist_ok=True)
        print(f"playing {len(groups)} scenarios on Kafka; logs: {self.logs}", file=sys.stderr)
        asyncio.run(self.play_rounds(sorted(groups.values(), key=length, reverse=True)))
        return [error for digest, error in self.errors.items() if digest not in self.grades]
