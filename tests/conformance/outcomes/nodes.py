"""The nodes of a scenario, and what faults do to their processes."""

from __future__ import annotations

import asyncio
import shutil
import socket
from abc import ABC, abstractmethod
from collections.abc import Coroutine
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .host import Event
from rig.clusters import ClusterError

if TYPE_CHECKING:
    from .stage import Stage

# These only make a small cluster cheap enough to run many at a time.
ECONOMY = {
    "num.network.threads": 1,
    "num.io.threads": 2,
    "num.recovery.threads.per.data.dir": 1,
    "background.threads": 2,
    "group.coordinator.threads": 1,
    "log.cleaner.dedupe.buffer.size": 1 << 21,
    "log.cleaner.io.buffer.size": 1 << 16,
    "offsets.topic.num.partitions": 3,
    "share.coordinator.state.topic.num.partitions": 3,
    "transaction.state.log.num.partitions": 3,
    "metadata.max.idle.interval.ms": 0,
    "metric.reporters": "",
}


class Node(ABC):
    """Starts, shutdowns and crashes take effect immediately, but a new process waits until the
    JVM has disposed of the old one."""

    def __init__(self, stage: Stage, name: str) -> None:
        self.stage, self.host, self.name = stage, stage.host, name
        self.guests: list[int] = []  # of the running process
        self.is_wanted = False
        self.is_stopping = False
        self.is_paused = False
        self.tasks: list[asyncio.Task[None]] = []  # they end with the process
        self.disposal: asyncio.Task[None] | None = None

    @abstractmethod
    async def launch(self) -> None:
        """Starts the guests of a new process."""

    @abstractmethod
    def on_event(self, event: Event) -> None:
        """Handles an event from a guest."""

    async def keep_files(self, guests: list[int]) -> None:  # noqa: B027
        """Saves what survives a crash."""

    def spawn(self, work: Coroutine[Any, Any, None]) -> None:
        self.tasks.append(self.stage.spawn(work))

    async def add_guest(self, kind: str, **spec: Any) -> int:
        guest = next(self.host.numbers)
        self.guests.append(guest)
        self.host.listeners[guest] = self.on_event
        await self.host.call(guest, "start", type=kind, **spec)
        return guest

    def start(self) -> None:
        async def run() -> None:
            if self.disposal:
                await asyncio.shield(self.disposal)
            self.stage.emit(kind="node.started", node=self.name)
            await self.launch()

        if not self.is_wanted:
            self.is_wanted = True
            if not self.is_stopping:
                self.spawn(run())

    def shut_down(self) -> None:
        async def run() -> None:
            await self.prepare_shutdown()
            await asyncio.gather(*(self.host.call(guest, "stop") for guest in self.guests))
            restarts = self.is_wanted
            self.end("node.stopped")
            if restarts:
                self.start()

        if self.is_wanted and not self.is_stopping:
            self.is_stopping = True
            self.spawn(run())
        self.is_wanted = False

    async def prepare_shutdown(self) -> None:
        """Waits until the process has started."""
        await asyncio.wait(self.tasks[:1])

    def end(self, kind: str = "node.crashed") -> None:
        async def dispose(earlier: asyncio.Task[None] | None) -> None:
            if earlier:
                await earlier
            if kind == "node.crashed":
                await self.keep_files(guests)
            await asyncio.gather(*(self.host.call(guest, "kill") for guest in guests))

        if not self.is_wanted and not self.is_stopping:
            return
        guests, self.guests = self.guests, []
        self.is_wanted = self.is_stopping = self.is_paused = False
        for guest in guests:
            del self.host.listeners[guest]
            if kind == "node.crashed":
                self.host.tell(guest, "pause")
        for task in self.tasks:
            task.cancel()
        self.tasks = []
        self.stage.proxy.disconnect(self.name)
        self.disposal = self.stage.spawn(dispose(self.disposal))
        self.stage.emit(kind=kind, node=self.name)

    def pause(self, is_paused: bool) -> None:
        self.is_paused = is_paused
        for guest in self.guests:
            self.host.tell(guest, "pause" if is_paused else "resume")
        self.stage.emit(kind="node.paused" if is_paused else "node.resumed", node=self.name)


def reserved_port() -> socket.socket:
    """While the socket is open, the port refuses connections unless a server listens on it."""
    reservation = socket.socket()
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind(("127.0.0.1", 0))
    return reservation


class Server(Node):
    """A broker or a controller. Others connect to `front`, where the proxy listens."""

    def __init__(self, stage: Stage, name: str, number: int) -> None:
        super().__init__(stage, name)
        self.number = number
        self.front, self.back = (
            stage.cleanup.enter_context(reserved_port()).getsockname()[1] for _ in range(2)
        )
        self.disks = 0
        self.is_ready = False
        self.partitions: dict[str, dict[str, Any]] = {}  # its metadata
        self.unfenced: list[int] = []

    @property
    def data(self) -> Path:
        return self.stage.folder / f"{self.name}-{self.disks}"

    async def launch(self) -> None:
        is_controller = self.name in self.stage.quorum.numbers
        listener = "CONTROLLER" if is_controller else "PLAINTEXT"
        voters = (
            f"{number}@127.0.0.1:{self.stage.servers[name].front}"
            for name, number in self.stage.quorum.numbers.items()
        )
        settings = {
            **ECONOMY,
            "offsets.topic.replication.factor": min(3, len(self.stage.brokers)),
            "transaction.state.log.replication.factor": min(3, len(self.stage.brokers)),
            "transaction.state.log.min.isr": min(2, len(self.stage.brokers)),
            **self.stage.settings,
            "node.id": self.number,
            "process.roles": "controller" if is_controller else "broker",
            "listeners": f"{listener}://127.0.0.1:{self.back}",
            "advertised.listeners": f"{listener}://127.0.0.1:{self.front}",
            "controller.listener.names": "CONTROLLER",
            "controller.quorum.voters": ",".join(voters),
            "log.dirs": self.data,
        }
        file = self.stage.folder / f"{self.name}.properties"
        file.write_text("".join(f"{key}={value}\n" for key, value in settings.items()))
        await self.add_guest(
            "server",
            properties=str(file),
            cluster="Y29uZm9ybWFuY2UtdGVzdA",
            features=self.stage.plan["cluster"].get("features", {}),
            format=not (self.data / "meta.properties").exists(),
        )
        await self.stage.proxy.listen(self.name, self.front, self.back)
        self.is_ready = True

    def end(self, kind: str = "node.crashed") -> None:
        self.is_ready = False
        super().end(kind)

    async def keep_files(self, guests: list[int]) -> None:
        """Copies the files while the threads are frozen. The next process gets the copy, because
        disposing of this one shuts its logs down cleanly."""
        await asyncio.gather(*(self.host.call(guest, "pause") for guest in guests))
        old = self.data
        self.disks += 1
        if old.exists():
            copy = await asyncio.create_subprocess_exec("cp", "-a", old, self.data)
            if await copy.wait():
                raise ClusterError(f"could not copy {old}")

    def wipe(self) -> None:
        async def run(earlier: asyncio.Task[None] | None) -> None:
            if earlier:
                await earlier
            shutil.rmtree(self.data, ignore_errors=True)

        if not self.is_wanted and not self.is_stopping:
            self.disposal = self.stage.spawn(run(self.disposal))

    def on_event(self, event: Event) -> None:
        if event["kind"] == "halted":
            return self.stage.fail(ClusterError(f"{self.name} halted"))
        if event["kind"] == "quorum":
            return self.stage.quorum.on_leader(event)
        if self.name in self.stage.quorum.numbers:
            return self.stage.quorum.on_metadata(self.name, event)
        old, self.partitions = self.partitions, event["partitions"]
        self.unfenced = event["unfenced"]
        for partition, state in self.partitions.items():
            if state["leader"] == self.number != old.get(partition, {}).get("leader"):
                self.stage.emit(kind="leader.started", node=self.name, partition=partition)
