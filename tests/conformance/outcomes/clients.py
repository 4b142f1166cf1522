"""One instance of a scenario's client. What it has sent survives its restarts."""

from __future__ import annotations

import asyncio
import copy
import random
import string
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any

from .host import Event
from .nodes import Node
from .scenarios import is_transactional
from .transactions import Transactions
from .units import expand, kafka_settings, milliseconds, seconds, size

if TYPE_CHECKING:
    from .stage import Stage

RESULTS = ("batch.acknowledged", "batch.failed", "record.refused")


@dataclass
class Entry:
    """An entry of `send`, which is a thread of the application."""

    spec: dict[str, Any]
    origin: float = 0  # the time from which `start` counts
    made: int = 0

    def next_due(self) -> float | None:
        due = seconds(self.spec["start"]) + seconds(self.spec["every"]) * self.made
        is_over = "to" in self.spec and due >= seconds(self.spec["to"])
        return None if is_over or self.made >= self.spec["count"] else self.origin + due

    def make(self, name: str) -> dict[str, Any]:
        self.made += 1
        record = {key: self.spec[key] for key in ("topic", "partition") if key in self.spec}
        if "size" in self.spec:
            value = "".join(random.choices(string.ascii_letters, k=size(self.spec["size"])))
        else:
            value = expand(self.spec["value"], self.made)
        key = expand(self.spec.get("key"), self.made)
        return {**record, "name": name, "key": key, "value": value}


class Client(Node):
    def __init__(self, stage: Stage, name: str, spec: dict[str, Any], instance: int) -> None:
        super().__init__(stage, name)
        self.spec, self.instance = spec, instance
        self.entries = [Entry(entry) for entry in spec.get("send", [])]
        self.records: dict[str, dict[str, Any]] = {}  # all that it has made
        self.unanswered: dict[str, asyncio.Event] = {}
        self.producer: int | None = None
        self.senders: list[asyncio.Task[None]] = []
        self.to_resend: asyncio.Queue[str] = asyncio.Queue()
        self.is_processing = False
        self.has_failed = False  # poll() has thrown
        self.owned: set[str] = set()
        self.transactions = Transactions(self) if is_transactional(spec) else None
        self.emitted = 0

    @property
    def group(self) -> str | None:
        return self.spec.get("consumer", {}).get("group.id")

    @property
    def is_done(self) -> bool:
        has_more = any(entry.next_due() is not None for entry in self.entries)
        has_more |= bool(self.transactions and self.transactions.left)
        return not self.is_stopping and not (
            self.is_wanted and (has_more or self.unanswered or self.is_processing)
        )

    def settings(self, side: str) -> dict[str, str]:
        settings = kafka_settings(self.spec[side])
        named = settings.get("bootstrap.servers", ",".join(self.stage.brokers)).split(",")
        ports = (self.stage.servers[name.partition(":")[0]].front for name in named)
        settings["bootstrap.servers"] = ",".join(f"127.0.0.1:{port}" for port in ports)
        if "group.instance.id" in settings:
            settings["group.instance.id"] += f"-{self.instance}"
        if "transactional.id" in settings and (self.spec["instances"] > 1 or self.instance > 1):
            settings["transactional.id"] += f"-{self.instance}"
        return {**settings, "client.id": self.name, "metric.reporters": ""}

    async def launch(self) -> None:
        triggers = sorted(self.stage.watched)
        for side in self.spec.keys() & {"consumer", "share-consumer"}:
            spec = {
                key: self.spec[key] for key in self.spec.keys() & {"subscribe", "assign", "seek"}
            }
            if "process" in self.spec:
                spec["process"] = self.process()
            if "emit" in spec.get("process", {}):
                spec |= {"output": self.settings("producer"), "emitted": self.emitted}
            await self.add_guest(side, settings=self.settings(side), triggers=triggers, **spec)
        if "send" in self.spec:
            spec = {}
            if "close.timeout" in self.spec:
                spec["close.timeout"] = milliseconds(self.spec["close.timeout"])
            self.producer = await self.add_guest(
                "producer", settings=self.settings("producer"), triggers=triggers, **spec
            )
            if self.transactions:
                self.senders = [self.stage.spawn(self.transactions.run())]
                return
            for name in self.unanswered:
                self.to_resend.put_nowait(name)
            self.senders = [self.stage.spawn(self.resend())]
            self.senders += [self.stage.spawn(self.send(entry)) for entry in self.entries]

    def process(self) -> dict[str, Any]:
        """`process` with plain numbers, as Consuming.java reads it."""
        process = copy.deepcopy(self.spec["process"])
        for takes in process["takes"]:
            takes["is"] = milliseconds(takes["is"])
        for fails in process.get("fails", []):
            if "until" in fails:
                fails["until"] = self.stage.wall_clock_ms(seconds(fails["until"]))
        if "renew" in process:
            process["renew"] = milliseconds(process["renew"])
        if commit := process.get("commit"):
            commit["every"] = {"poll": 0, "record": 1}.get(commit["every"], commit["every"])
        return process

    def add_entry(self, spec: dict[str, Any]) -> None:
        if self.producer and not self.is_stopping:
            self.entries.append(Entry(spec, self.stage.now))
            self.senders.append(self.stage.spawn(self.send(self.entries[-1])))

    def make(self, entry: Entry) -> str:
        name = f"{self.name}/{len(self.records) + 1}"
        self.records[name] = entry.make(name)
        return name

    async def send(self, entry: Entry) -> None:
        while (due := entry.next_due()) is not None:
            await self.stage.sleep_until(due)
            await self.stage.wait_for(lambda: not self.is_paused)
            names: list[str] = []
            while (following := entry.next_due()) is not None and (
                not names or (following <= self.stage.now and not entry.spec["wait"])
            ):
                names.append(self.make(entry))
            results = await self.hand_over(names)
            if entry.spec["wait"]:
                await results[0].wait()
                await self.to_resend.join()

    async def resend(self) -> None:
        while True:
            names = [await self.to_resend.get()]
            while not self.to_resend.empty():
                names.append(self.to_resend.get_nowait())
            await self.hand_over(names)
            for _ in names:
                self.to_resend.task_done()

    async def hand_over(self, names: list[str]) -> list[asyncio.Event]:
        assert self.producer
        results = [self.unanswered.setdefault(name, asyncio.Event()) for name in names]
        await self.host.call(self.producer, "send", records=[self.records[name] for name in names])
        return results

    def on_event(self, event: Event) -> None:
        kind = event["kind"]
        self.emitted += kind == "record.derived"
        if not self.guests:
            pass  # it has crashed at an event of the same instant
        elif kind in RESULTS:
            self.on_result(event)
        elif kind in ("record.polled", "poll.handled"):
            self.is_processing = kind == "record.polled"
        elif kind == "application.stopped":
            self.has_failed, self.is_processing = True, False
        elif kind == "txn.failed" and self.transactions:
            self.transactions.has_failed = True
        elif kind == "record.derived":
            self.unanswered[event["record"]] = asyncio.Event()
        elif kind == "partition.acquired":
            self.owned.add(event["partition"])
        elif kind == "partition.revoked":
            self.owned.discard(event["partition"])
        self.stage.emit(**event, node=self.name)
        if event.get("exits"):
            self.end("node.stopped")

    def on_result(self, event: Event) -> None:
        name, is_refused = event["record"], event["kind"] == "record.refused"
        self.unanswered.pop(name).set()
        if self.transactions:
            self.transactions.has_failed |= "error" in event
            return
        resends = "error" in event and self.spec["on.failure"] == "resend" and not self.is_stopping
        if resends and (not is_refused or event["error"] == "REQUEST_TIMED_OUT"):
            self.unanswered[name] = asyncio.Event()
            if is_refused:
                self.stage.call_at(self.stage.now + 0.1, partial(self.to_resend.put_nowait, name))
            else:
                self.to_resend.put_nowait(name)

    def stop_sending(self) -> None:
        for task in self.senders:
            task.cancel()

    async def prepare_shutdown(self) -> None:
        await super().prepare_shutdown()
        self.stop_sending()

    def end(self, kind: str = "node.crashed") -> None:
        self.stop_sending()
        self.producer, self.to_resend = None, asyncio.Queue()
        self.is_processing = self.has_failed = False
        self.owned.clear()
        if self.transactions or self.spec.get("on.restart") != "resend":
            self.unanswered.clear()
        super().end(kind)
