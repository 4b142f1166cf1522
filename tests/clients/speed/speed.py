#!/usr/bin/env python3
"""One program on librdkafka writes records and reads them, on `brokerscope serve` and on librdkafka's
own mock cluster, in turn. The mock keeps them once, and checks nothing. Exit code 77: librdkafka is
not installed.

    speed.py BROKERSCOPE [--records 400000] [--rounds 9]
"""

from __future__ import annotations

import argparse
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).parent
sys.path.insert(0, str(HERE.parent))

from server import Server  # noqa: E402

TOPIC, PARTITIONS, BROKERS = "orders", 12, 3
CLUSTER = """\
scenario: speed
title: Nothing costs time but the work itself
cluster:
  brokers: {brokers}
  cpu: none
  disk: {{profile: none}}
  network: {{latency: 0ms}}
  topics:
    {topic}: {{partitions: {partitions}, replication.factor: {replicas}}}
clients: {{}}
expect: {{}}
"""


class Cluster(NamedTuple):
    bootstrap: str
    pid: int

    def worked(self) -> float:
        """Seconds that its threads have spent on a processor so far."""
        return sum(int(thread.read_text().split()[0])
                   for thread in Path(f"/proc/{self.pid}/task").glob("*/schedstat")) / 1e9


class Took(NamedTuple):
    """Seconds."""

    writing: float
    reading: float
    server: float  # of the processor
    client: float  # likewise

    @property
    def both(self) -> float:
        return self.writing + self.reading


@contextmanager
def simulated(brokerscope: str, replicas: int) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as name:
        scenario = Path(name, "speed.yaml")
        scenario.write_text(CLUSTER.format(brokers=BROKERS, topic=TOPIC, partitions=PARTITIONS,
                                           replicas=replicas))
        server = Server(brokerscope, Path(name), scenario, recorded=False)
        try:
            yield Cluster(server.bootstrap, server.process.pid)
        finally:
            server.stop()


@contextmanager
def mock(program: Path, replicas: int) -> Iterator[Cluster]:
    process = subprocess.Popen(
        [program, "mock", str(BROKERS), str(PARTITIONS), str(replicas), TOPIC],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
    assert process.stdin and process.stdout
    try:
        yield Cluster(process.stdout.readline().strip(), process.pid)
    finally:
        process.stdin.close()
        process.wait()


def load(program: Path, cluster: Cluster, records: int) -> Took:
    def children() -> float:
        times = os.times()
        return times.children_user + times.children_system

    server, client = cluster.worked(), children()
    command = [program, "load", cluster.bootstrap, TOPIC, str(PARTITIONS), str(records)]
    writing, reading = subprocess.check_output(command, text=True).split()
    return Took(float(writing), float(reading), cluster.worked() - server, children() - client)


def main() -> int:
    options = argparse.ArgumentParser(description=__doc__.partition("\n\n")[0])
    options.add_argument("brokerscope")
    options.add_argument("--records", type=int, default=400_000)
    options.add_argument("--rounds", type=int, default=9)
    asked = options.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        program = Path(folder, "speed")
        made = subprocess.run(["cc", "-std=gnu11", "-O2", "-o", program, HERE / "speed.c",
                               "-lrdkafka"], capture_output=True, text=True)
        if made.returncode != 0:
            print(f"librdkafka's speed is not measured:\n{made.stderr}")
            return 77
        print(f"{asked.records} records of 100 bytes, {PARTITIONS} partitions; seconds of writing + "
              f"reading, median of {asked.rounds} rounds, each on a new cluster")

        def on(new: AbstractContextManager[Cluster]) -> Took:
            with new as cluster:
                return load(program, cluster, asked.records)

        for replicas in (1, 3):
            rounds = [(on(simulated(asked.brokerscope, replicas)), on(mock(program, replicas)))
                      for _ in range(asked.rounds)]
            for name, each in zip(("brokerscope", "mock"), zip(*rounds, strict=True), strict=True):
                print(f"  replicas {replicas}  {name:12}"
                      f"{statistics.median(one.writing for one in each):5.2f} +"
                      f"{statistics.median(one.reading for one in each):5.2f}   processor: server "
                      f"{statistics.median(one.server for one in each):.2f}, client "
                      f"{statistics.median(one.client for one in each):.2f}")
            factor = statistics.median(theirs.both / ours.both for ours, theirs in rounds)
            print(f"  replicas {replicas}  {factor:.2f} times the speed of the mock", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
