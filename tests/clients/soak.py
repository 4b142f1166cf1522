#!/usr/bin/env python3
"""Programs come to `brokerscope serve` and go again, in good order or not, for as long as is asked for.
Afterwards it must have as many files open as before, and take no more memory than it did halfway.
The checks remember every record, so that in the second half nobody writes any.
Exit code 77: kcat is not installed.

    soak.py BROKERSCOPE [--minutes 10]
"""

from __future__ import annotations

import argparse
import os
import random
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from server import Server

CLUSTER = """\
scenario: soak
title: Programs come and go
cluster:
  brokers: 3
  network: {latency: 50us}
  config:
    num.partitions: 4
    default.replication.factor: 3
    group.initial.rebalance.delay.ms: 0
    # Only programs may make it grow, not what they wrote.
    log.segment.bytes: 262144
    log.retention.bytes: 524288
    log.retention.check.interval.ms: 1000
clients: {}
expect: {}
"""


class Footprint(NamedTuple):
    files: int
    mebibytes: int

    @staticmethod
    def of(pid: int) -> Footprint:
        pages = int(Path(f"/proc/{pid}/statm").read_text().split()[1])
        return Footprint(len(os.listdir(f"/proc/{pid}/fd")), pages * os.sysconf("SC_PAGE_SIZE") >> 20)


def write(bootstrap: str, name: str) -> None:
    lines = "".join(f"{name} {number}\n" for number in range(20))
    subprocess.run(["kcat", "-b", bootstrap, "-X", f"client.id={name}", "-P", "-t", "orders"],
                   input=lines, text=True, capture_output=True, timeout=60)


def read(bootstrap: str, name: str) -> None:
    """For a group, until it is killed amid its work."""
    reader = subprocess.Popen(["kcat", "-b", bootstrap, "-X", f"client.id={name}", "-G", "billing",
                               "orders"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    time.sleep(random.uniform(0.2, 3))
    reader.kill()
    reader.wait()


def look(bootstrap: str, name: str) -> None:
    subprocess.run(["kcat", "-b", bootstrap, "-X", f"client.id={name}", "-L"], capture_output=True,
                   timeout=60)


def hang(bootstrap: str, _: str) -> None:
    """Half a request, then silence, then gone."""
    host, port = random.choice(bootstrap.split(",")).split(":")
    with socket.create_connection((host, int(port))) as line:
        line.sendall(b"\0\0\0\x40half a request")
        time.sleep(random.uniform(0, 2))


def main() -> int:
    options = argparse.ArgumentParser(description=__doc__.partition("\n\n")[0])
    options.add_argument("brokerscope")
    options.add_argument("--minutes", type=float, default=10)
    asked = options.parse_args()
    if not shutil.which("kcat"):
        print("nobody comes: it needs Debian's package kcat")
        return 77
    with tempfile.TemporaryDirectory() as name:
        scenario = Path(name, "soak.yaml")
        scenario.write_text(CLUSTER)
        server = Server(asked.brokerscope, Path(name), scenario, recorded=False)
        pid, began = server.process.pid, time.monotonic()
        write(server.bootstrap, "first")
        before = Footprint.of(pid)
        seen = []

        def come_and_go(number: int) -> int:
            visits = 0
            while (passed := (time.monotonic() - began) / 60) < asked.minutes:
                visit = random.choice((write if passed < asked.minutes / 2 else look, read, hang))
                visit(server.bootstrap, f"program-{number}")
                visits += 1
            return visits

        with ThreadPoolExecutor(8) as pool:
            visitors = [pool.submit(come_and_go, number) for number in range(8)]
            while not all(one.done() for one in visitors):
                time.sleep(min(10, asked.minutes * 6))
                seen.append(Footprint.of(pid))
                print(f"{time.monotonic() - began:5.0f} s  {seen[-1].files} files  "
                      f"{seen[-1].mebibytes} MiB", flush=True)
        time.sleep(2)
        after = Footprint.of(pid)
        server.end()
    half = max(one.mebibytes for one in seen[:len(seen) // 2])
    print(f"{sum(one.result() for one in visitors)} visits; files {before.files}, then {after.files}; "
          f"at most {half} MiB in the first half, {after.mebibytes} MiB at the end")
    return int(after.files > before.files or after.mebibytes > half * 1.1)


if __name__ == "__main__":
    sys.exit(main())
