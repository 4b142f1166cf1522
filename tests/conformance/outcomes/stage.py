"""Plays one scenario on its own Kafka cluster, in real time, and collects its events."""

from __future__ import annotations

import asyncio
import re
import tempfile
import time
from collections.abc import Callable, Coroutine, Iterable, Mapping
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from .admin import Admin, split
from .clients import Client
from .faults import Awaited, Faults, awaited_by
from .host import Event, Host
from .nodes import Node, Server
from .outcome import Phases
from .proxy import Message, Proxy
from .quorum import Quorum
from .scenarios import SWITCHES, Plan, cleaned_topics, instances
from .units import kafka_settings, seconds
from rig.clusters import ClusterError
from rig.wire import Api

BOOT = 10  # seconds from the start of a simulated cluster to time 0
PATIENCE = 60  # how much longer than in Brokerscope a phase may take
PERIODIC = ("Fetch", "BrokerHeartbeat", "ApiVersions")  # left out of the timeline
STATE_TOPIC = "__transaction_state"


def java_hash(text: str) -> int:
    value = 0
    for character in text:
        value = (31 * value + ord(character) + 2**31) % 2**32 - 2**31
    return value


class Stage:
    def __init__(self, host: Host, apis: Mapping[str, Api], plan: Plan, scratch: Path) -> None:
        self.host, self.apis, self.plan = host, apis, plan
        self.cleanup = ExitStack()
        self.folder = Path(self.cleanup.enter_context(tempfile.TemporaryDirectory(dir=scratch)))
        self.settings = kafka_settings(plan["cluster"].get("config", {}))
        self.settings |= {SWITCHES[fix]: "false" for fix in plan["cluster"].get("without", [])}
        declared = plan["cluster"].get("topics", {})
        self.topics = {name: spec for name, spec in declared.items() if spec != "automatic"}
        self.origin = time.monotonic() + BOOT
        self.events: list[Event] = []
        self.timeline: list[str] = []  # the events and messages, for a person
        self.last_activity = 0.0
        self.longest_stall = 0.0
        self.tasks: set[asyncio.Task[Any]] = set()
        self.failure: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.is_playing = False
        self.until = Awaited(plan["until"]) if "until" in plan else None
        self.has_reached_until = False
        faults = plan.get("faults", [])
        self.watched = {awaited.kind for fault in faults for awaited in awaited_by(fault)}
        self.watched |= {self.until.kind} if self.until else set()
        self.faults, self.proxy, self.admin = Faults(self, faults), Proxy(self), Admin(self)
        self.brokers = [f"broker-{n}" for n in range(1, plan["cluster"]["brokers"] + 1)]
        self.quorum = Quorum(self, plan["cluster"].get("controllers", 1))
        numbers = self.quorum.numbers | {name: n for n, name in enumerate(self.brokers, 1)}
        self.servers = {name: Server(self, name, number) for name, number in numbers.items()}
        self.families = {
            family: [
                Client(self, name, spec, n) for n, name in enumerate(instances(plan, family), 1)
            ]
            for family, spec in plan["clients"].items()
        }
        self.clients = {each.name: each for family in self.families.values() for each in family}
        self.nodes: dict[str, Node] = {**self.servers, **self.clients}
        self.groups = sorted({client.group for client in self.clients.values() if client.group})

    @property
    def now(self) -> float:
        return time.monotonic() - self.origin

    def wall_clock_ms(self, when: float) -> int:
        return round((time.time() + when - self.now) * 1000)

    def call_at(self, when: float, work: Callable[[], None]) -> None:
        asyncio.get_running_loop().call_at(self.origin + when + 1e-4, work)

    async def sleep_until(self, when: float) -> None:
        if when > self.now:
            await asyncio.sleep(when - self.now)

    async def wait_for(self, condition: Callable[[], object], deadline: float = 1e9) -> bool:
        while not condition() and self.now < deadline:
            await asyncio.sleep(min(0.1, max(deadline - self.now, 0)))
        return bool(condition())

    def spawn(self, work: Coroutine[Any, Any, Any]) -> asyncio.Task[Any]:
        def finish(task: asyncio.Task[Any]) -> None:
            self.tasks.discard(task)
            if not task.cancelled() and (error := task.exception()):
                self.fail(error)

        self.tasks.add(task := asyncio.create_task(work))
        task.add_done_callback(finish)
        return task

    def fail(self, error: BaseException) -> None:
        if not self.failure.done():
            self.failure.set_exception(error)

    def emit(self, **event: Any) -> None:
        self.timeline.append(f"{self.now:.3f} " + " ".join(map(str, event.values())))
        if not self.is_playing:
            return
        self.events.append(event)
        self.last_activity = self.now
        self.faults.on_event(event["kind"], event)
        if self.until and self.until.is_reached(self, event["kind"], event):
            self.has_reached_until = True

    def note_message(self, kind: str, message: Message) -> None:
        if kind == "message.sent" and message.api.name not in PERIODIC:
            self.timeline.append(f"{self.now:.3f}     " + " ".join(message.fields().values()))

    @property
    def partitions(self) -> dict[str, dict[str, Any]]:
        return self.quorum.partitions

    def partitions_of(self, topics: Iterable[str]) -> list[str]:
        return [name for name in self.partitions if split(name)[0] in topics]

    def responds(self, name: str) -> bool:
        return (
            name in self.servers and self.servers[name].is_ready and not self.nodes[name].is_paused
        )

    def leader(self, partition: str) -> str | None:
        """The leader, if it responds."""
        name = f"broker-{self.partitions.get(partition, {}).get('leader')}"
        return name if self.responds(name) else None

    def resolve(self, nodes: Any) -> list[str]:
        """The names of the nodes that a name, a role or a list of them stands for right now."""
        if isinstance(nodes, list):
            return [name for each in nodes for name in self.resolve(each)]
        if role := re.fullmatch(r"coordinator\(transaction (.+)\)", str(nodes)):
            index = abs(java_hash(role[1])) % len(self.partitions_of([STATE_TOPIC]))
            return self.resolve(f"leader({STATE_TOPIC}/{index})")
        if role := re.fullmatch(r"leader\((.+)\)", str(nodes)):
            name = f"broker-{self.partitions.get(role[1], {}).get('leader')}"
            return [name] if name in self.servers else []
        if role := re.fullmatch(r"owner\((.+), (.+)\)", str(nodes)):
            members = (client for client in self.clients.values() if client.group == role[2])
            return [member.name for member in members if role[1] in member.owned]
        standbys = (name for name in self.quorum.numbers if name != self.quorum.active)
        known = {
            "brokers": self.brokers,
            "clients": list(self.clients),
            "controllers": list(self.quorum.numbers),
            "controller()": [self.quorum.active],
            **{f"standby({n})": [name] for n, name in enumerate(standbys, 1)},
            **{name: [each.name for each in family] for name, family in self.families.items()},
            **{name: [name] for name in self.nodes},
        }
        return known[nodes]

    def matches(self, wanted: Mapping[str, Any], fields: Mapping[str, Any]) -> bool:
        def holds(key: str, value: Any) -> bool:
            if key in ("node", "from", "to"):
                return fields[key] in self.resolve(value)
            if key in ("leader", "broker") and not isinstance(value, int):
                return f"broker-{fields[key]}" in self.resolve(value)
            return bool(fields[key] == value)

        return all(holds(key, value) for key, value in wanted.items())

    async def boot(self) -> None:
        async def expect(what: str, condition: Callable[[], object]) -> None:
            if not await self.wait_for(condition, self.now + 120):
                raise ClusterError(f"timed out waiting until {what}")

        for controller in self.quorum.numbers:
            self.servers[controller].start()
        await expect("the controllers are up", lambda: all(map(self.responds, self.quorum.numbers)))
        for broker in self.brokers:
            self.servers[broker].start()
        await expect("the brokers are up", self.is_replicated)
        for name, spec in self.topics.items():
            if error := await self.admin.create_topic(name, spec):
                raise ClusterError(f"Kafka rejects the topic {name} with error {error}")
        for group, settings in self.plan["cluster"].get("groups", {}).items():
            await self.admin.configure_group(group, settings)
        for group in self.groups:
            for _ in range(300):
                if await self.admin.committed(group) is not None:
                    break
                await asyncio.sleep(0.1)
        if any(client.transactions for client in self.clients.values()):
            await self.admin.ask("broker-1", "FindCoordinator", KeyType=1, CoordinatorKeys=["any"])
            await expect(f"{STATE_TOPIC} exists", lambda: self.partitions_of([STATE_TOPIC]))
        await expect("the topics exist", self.is_replicated)

    def is_replicated(self) -> bool:
        """Every broker that should run has the controller's metadata, and is in sync."""
        running = [self.servers[name] for name in self.brokers if self.servers[name].is_wanted]
        numbers = {server.number for server in running}
        return all(
            server.is_ready
            and server.partitions == self.partitions
            and numbers == set(server.unfenced)
            for server in running
        ) and all(
            numbers & {*state["replicas"]} <= {*state["isr"]} for state in self.partitions.values()
        )

    def have_owners(self) -> bool:
        members = [each for each in self.clients.values() if each.group and each.is_wanted]
        return all(
            any(partition in other.owned for other in members if other.group == member.group)
            for member in members
            if not member.has_failed
            for partition in self.partitions_of(member.spec.get("subscribe", []))
        )

    def is_quiet(self, duration: float) -> bool:
        is_idle = not self.faults.scheduled and self.now - self.last_activity >= duration
        return is_idle and all(client.is_done for client in self.clients.values())

    async def perform(self, phases: Phases) -> None:
        """No phase ends earlier than in Brokerscope, so that Kafka has time for all of it."""
        # A follower's first fetch can fail, and it then backs off for a second.
        await self.sleep_until(max(self.now + 1.5, 0 if cleaned_topics(self.plan) else -BOOT))
        self.origin, self.is_playing = time.monotonic(), True
        self.emit(kind="run.phase", node="", phase="story")
        for client in self.clients.values():
            if client.instance <= client.spec["instances"]:
                self.faults.schedule(seconds(client.spec["start"]), client.start)
        self.faults.begin()
        limit = min(seconds(self.plan.get("duration", "10min")), phases.story + PATIENCE)
        if self.until:
            await self.wait_for(lambda: self.has_reached_until, limit)
        else:
            await self.sleep_until(min(phases.story, limit))
            await self.wait_for(lambda: self.is_quiet(1), limit)
        if self.plan.get("settle") != "none":
            await self.settle(phases.settle)
        self.is_playing = False

    async def settle(self, duration: float) -> None:
        self.emit(kind="run.phase", node="", phase="settle")
        self.faults.settle()
        await asyncio.sleep(duration)
        await self.wait_for(
            lambda: self.is_quiet(3) and self.is_replicated() and self.have_owners(),
            self.now + PATIENCE,
        )

    def note_stalls(self) -> None:
        for start, length in self.host.stalls:
            if start > self.origin:
                self.timeline.append(f"{start - self.origin:.3f} stalled for {length:.3f} s")
                self.longest_stall = max(self.longest_stall, length)

    async def audit(self) -> None:
        if self.plan.get("settle") != "none":
            # Closing commits what auto-commit would, without the wait for its timer.
            for client in self.clients.values():
                is_automatic = client.spec.get("consumer", {}).get("enable.auto.commit", True)
                if client.group and is_automatic and not client.has_failed:
                    client.shut_down()
            await self.wait_for(lambda: not any(c.is_stopping for c in self.clients.values()))
        for group in self.groups:
            for partition, offset in (await self.admin.committed(group) or {}).items():
                event = {"group": group, "partition": partition, "offset": offset}
                self.events.append({"kind": "offsets.committed", **event})
        for partition in list(self.partitions):
            if not partition.startswith("__"):
                records = await self.admin.read(partition)
                self.events.append({"kind": "audit", "partition": partition, "records": records})

    async def play(self, phases: Phases, booting: asyncio.Lock) -> list[Event]:
        async def run() -> None:
            async with booting:
                self.origin = time.monotonic() + BOOT
                await self.boot()
            await self.perform(phases)
            self.note_stalls()
            await self.audit()

        try:
            playing = self.spawn(run())
            await asyncio.wait([playing, self.failure], return_when=asyncio.FIRST_COMPLETED)
            (self.failure if self.failure.done() else playing).result()
            return self.events
        finally:
            self.is_playing = False
            self.failure.cancel()
            await self.tear_down()

    async def tear_down(self) -> None:
        disposals = {node.disposal for node in self.nodes.values()}
        for task in self.tasks - disposals:
            task.cancel()
        for node in self.nodes.values():
            node.end("node.stopped")
        self.proxy.close()
        if self.tasks and not asyncio.current_task().cancelling():  # type: ignore[union-attr]
            await asyncio.wait(self.tasks, timeout=30)
        self.cleanup.close()
