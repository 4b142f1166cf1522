"""The JVM in which all of Kafka's servers and clients run (java/Host.java)."""

from __future__ import annotations

import asyncio
import itertools
import json
import subprocess
import time
import zipfile
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from rig.clusters import ClusterError

Event = dict[str, Any]  # `kind`, `node` and other fields, named as in docs/reference/events.md

JVM_OPTIONS = [
    "-XX:TieredStopAtLevel=1",
    "-XX:+UseG1GC",  # a full collection would stop all clusters for a second
    "-XX:MaxGCPauseMillis=40",
    "-XX:+UseTransparentHugePages",
    "-XX:-UsePerfData",
    "-Xms2g",
    "-Xmx4g",
    "-XX:+DisplayVMOutputToStderr",
    "-Xss512k",
    "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
]


class Host:
    def __init__(self, process: asyncio.subprocess.Process, log: Path) -> None:
        self.process, self.log = process, log
        self.numbers = itertools.count(1)
        self.calls: dict[int, asyncio.Future[None]] = {}
        self.stalls: list[tuple[float, float]] = []  # start and length in seconds
        self.listeners: dict[int, Callable[[Event], None]] = {}

    def tell(self, guest: int, verb: str, **arguments: Any) -> None:
        assert self.process.stdin
        line = json.dumps({"guest": guest, "verb": verb, **arguments})
        self.process.stdin.write(line.encode() + b"\n")

    def call(self, guest: int, verb: str, **arguments: Any) -> asyncio.Future[None]:
        """Sends the command immediately. The future completes when the command has."""
        number = next(self.numbers)
        self.calls[number] = asyncio.get_running_loop().create_future()
        self.tell(guest, verb, call=number, **arguments)
        return self.calls[number]

    async def watch(self) -> None:
        """Notes when the machine is too busy to run this program or the JVM."""
        while True:
            start = time.monotonic()
            await asyncio.sleep(0.1)
            await self.call(0, "ping")
            if (stall := time.monotonic() - start - 0.1) > 0.1:
                self.stalls.append((start, stall))

    async def read(self) -> None:
        assert self.process.stdout
        async for line in self.process.stdout:
            message = json.loads(line)
            if "call" not in message:
                # They happened together, so a crash at the first does not prevent the others.
                listener = self.listeners.get(message["guest"])
                for event in message["events"] if listener else []:
                    listener(event)
                if message["waits"]:
                    self.tell(message["guest"], "continue")
            elif not (call := self.calls.pop(message["call"])).done():
                if message["error"]:
                    call.set_exception(ClusterError(message["error"]))
                else:
                    call.set_result(None)
        raise ClusterError(f"the JVM exited. Its log is {self.log}")


def write_sources(jars: Path, folder: Path) -> list[Path]:
    """Copies the Java files. Later releases of Kafka have the class Exit in another package."""
    with zipfile.ZipFile(next(jars.glob("kafka-clients-*.jar"))) as jar:
        has_moved = "org/apache/kafka/common/utils/internals/Exit.class" in jar.namelist()
    for source in (Path(__file__).parent / "java").glob("*.java"):
        text = source.read_text()
        moved = text.replace("utils.Exit;", "utils.internals.Exit;")
        (folder / source.name).write_text(moved if has_moved else text)
    return sorted(folder.glob("*.java"))


@asynccontextmanager
async def started(jars: Path, scratch: Path, log: Path) -> AsyncIterator[Host]:
    """The JVM exits when its input is closed, so it never outlives this program."""
    classes = ["-cp", f"{jars}/*:{scratch}"]
    sources = write_sources(jars, scratch)
    compiled = subprocess.run(
        ["javac", "-J-XX:TieredStopAtLevel=1", "-proc:none", *classes, "-d", scratch, *sources],
        capture_output=True,
        text=True,
    )
    if compiled.returncode:
        raise ClusterError(f"javac failed:\n{compiled.stderr}")
    with log.open("wb") as errors:
        process = await asyncio.create_subprocess_exec(
            *["java", *JVM_OPTIONS, f"-Djava.io.tmpdir={scratch}", *classes, "Host"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=errors,
            limit=2**24,
        )
    host = Host(process, log)
    try:
        async with asyncio.TaskGroup() as tasks:
            background = [tasks.create_task(host.read()), tasks.create_task(host.watch())]
            yield host
            for task in background:
                task.cancel()
    except ExceptionGroup as group:
        raise group.exceptions[0] from None
    finally:
        if process.returncode is None:
            process.kill()
        await process.wait()
