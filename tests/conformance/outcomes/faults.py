"""Fires and ends a scenario's faults, by the rules of docs/reference/faults.md."""

from __future__ import annotations

import asyncio
import itertools
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from .host import Event
from .nodes import Node
from .proxy import Message
from .units import seconds

if TYPE_CHECKING:
    from .stage import Stage

MESSAGE_FIELDS = {"from", "to", "api", "kind"}
ON_MESSAGES = ("lose", "delay", "hold", "answer")
ERRORS = {
    "UNKNOWN_TOPIC_OR_PARTITION": 3,
    "LEADER_NOT_AVAILABLE": 5,
    "NOT_LEADER_OR_FOLLOWER": 6,
    "REQUEST_TIMED_OUT": 7,
    "COORDINATOR_LOAD_IN_PROGRESS": 14,
    "COORDINATOR_NOT_AVAILABLE": 15,
    "NOT_COORDINATOR": 16,
    "NOT_ENOUGH_REPLICAS": 19,
    "ILLEGAL_GENERATION": 22,
    "UNKNOWN_MEMBER_ID": 25,
    "REBALANCE_IN_PROGRESS": 27,
    "TOPIC_AUTHORIZATION_FAILED": 29,
    "OUT_OF_ORDER_SEQUENCE_NUMBER": 45,
    "INVALID_PRODUCER_ID_MAPPING": 49,
    "KAFKA_STORAGE_ERROR": 56,
    "UNKNOWN_PRODUCER_ID": 59,
    "INVALID_RECORD": 87,
}


def action_of(fault: dict[str, Any]) -> tuple[str, Any]:
    action = fault["do"]
    return (action, {}) if isinstance(action, str) else next(iter(action.items()))


class Awaited:
    """The event that a `when`, `after` or `until` waits for."""

    def __init__(self, spec: dict[str, Any]) -> None:
        self.kind = next(key for key in spec if key not in ("nth", "by"))
        self.fields: dict[str, Any] = spec[self.kind] or {}
        self.nth = spec.get("nth", 1)
        self.matches = 0

    def is_reached(self, stage: Stage, kind: str, fields: dict[str, Any]) -> bool:
        if kind != self.kind or not stage.matches(self.fields, fields):
            return False
        self.matches += 1
        return self.nth in ("all", self.matches) or (
            isinstance(self.nth, list) and self.matches in self.nth
        )


def awaited_by(fault: dict[str, Any]) -> list[Awaited]:
    action, spec = action_of(fault)
    specs = [fault[key] for key in ("when", "after", "until") if key in fault]
    return [
        *map(Awaited, specs + ([spec["until"]] if action == "delay" and "until" in spec else []))
    ]


@dataclass(eq=False)
class Effect:
    """One firing of a fault, until it ends."""

    fault: dict[str, Any]
    name: str
    until: Awaited | None = None
    is_active: bool = True
    down: list[Node] = field(default_factory=list)
    paused: list[Node] = field(default_factory=list)
    blocked: set[tuple[str, str]] = field(default_factory=set)
    latencies: dict[tuple[str, str], float] = field(default_factory=dict)
    filter: dict[str, Any] = field(default_factory=dict)


class Faults:
    def __init__(self, stage: Stage, faults: list[dict[str, Any]]) -> None:
        self.stage, self.faults = stage, faults
        self.triggers: list[tuple[int, Awaited]] = []
        self.effects: list[Effect] = []
        self.scheduled: set[asyncio.Task[None]] = set()

    def begin(self) -> None:
        for index, fault in enumerate(self.faults):
            if "at" in fault:
                self.schedule(seconds(fault["at"]), lambda index=index: self.fire(index))
            else:
                self.triggers.append((index, awaited_by(fault)[0]))

    def settle(self) -> None:
        self.triggers = []
        for task in self.scheduled:
            task.cancel()
        for effect in list(self.effects):
            if effect.fault.get("for") != "ever":
                self.end(effect)

    def schedule(self, time: float, work: Callable[[], None]) -> None:
        async def run() -> None:
            await self.stage.sleep_until(time)
            work()

        self.track(run())

    def track(self, work: Any) -> None:
        self.scheduled.add(task := self.stage.spawn(work))
        task.add_done_callback(self.scheduled.discard)

    def blocks(self, sender: str, receiver: str) -> bool:
        return any((sender, receiver) in effect.blocked for effect in self.effects)

    def latency(self, sender: str, receiver: str) -> float:
        return max((each.latencies.get((sender, receiver), 0) for each in self.effects), default=0)

    def on_event(self, kind: str, fields: Event, message: Message | None = None) -> None:
        for effect in list(self.effects):
            if effect.until and effect.until.is_reached(self.stage, kind, fields):
                self.end(effect)
        for index, awaited in self.triggers:
            if not awaited.is_reached(self.stage, kind, fields):
                continue
            if delay := seconds(self.faults[index].get("after", {}).get("by", "0s")):
                self.schedule(self.stage.now + delay, lambda index=index: self.fire(index))
            else:
                self.fire(index, message)

    def on_message(self, kind: str, message: Message) -> None:
        self.stage.note_message(kind, message)
        if kind in self.stage.watched:
            self.on_event(kind, message.fields(), message)
        for effect in self.effects if kind == "message.sent" else []:
            if effect.filter and self.stage.matches(effect.filter, message.fields()):
                return self.treat(effect, message)

    def treat(self, effect: Effect, message: Message) -> None:
        action, spec = action_of(effect.fault)
        if action == "lose":
            message.link.lose(silently=spec.get("notice") == "silence")
        elif action == "answer":
            message.error = ERRORS[spec["error"]]
        elif "by" in spec:
            message.arrival = self.stage.now + seconds(spec["by"])
        else:
            message.is_held = lambda: effect.is_active

    def fire(self, index: int, message: Message | None = None) -> None:
        fault = self.faults[index]
        action, spec = action_of(fault)
        self.stage.emit(kind="fault.fired", node="", fault=index, action=action)
        effect = Effect(fault, fault.get("id", f"fault-{index + 1}"))
        if len(awaited := awaited_by(fault)) > ("at" not in fault):
            effect.until = awaited[-1]
        if fault.get("for", "ever") != "ever":
            self.schedule(self.stage.now + seconds(fault["for"]), lambda: self.end(effect))
        self.effects.append(effect)
        if action in ON_MESSAGES:
            effect.filter = {key: spec[key] for key in MESSAGE_FIELDS & spec.keys()}
            if message and not effect.filter:
                self.treat(effect, message)
        else:
            for act in (self.act_on_network, self.act_on_nodes, self.act_as_admin):
                act(effect, action, spec)

    def act_on_network(self, effect: Effect, action: str, spec: Any) -> None:
        def pairs(*sides: Any) -> set[tuple[str, str]]:
            return {
                pair
                for one, other in itertools.permutations(map(self.stage.resolve, sides), 2)
                for pair in itertools.product(one, other)
            }

        if action in ("cut", "partition"):
            effect.blocked = pairs(*spec)
        elif action == "isolate":
            effect.blocked = pairs(spec, list(self.stage.nodes))
        elif action == "one-way":
            ends = (self.stage.resolve(spec[end]) for end in ("from", "to"))
            effect.blocked = set(itertools.product(*ends))
        elif action == "slow":
            effect.latencies = dict.fromkeys(pairs(*spec["between"]), seconds(spec["latency"]))
        elif action == "heal":
            for other in list(self.effects):
                if spec in ("all", other.name):
                    self.end(other)

    def act_on_nodes(self, effect: Effect, action: str, spec: Any) -> None:
        stage = self.stage
        if action == "scale":
            for client in stage.families[spec["client"]]:
                (client.start if client.instance <= spec["instances"] else client.shut_down)()
        elif action == "send":
            for name in stage.resolve(spec["client"]):
                stage.clients[name].add_entry(spec)
        if action not in ("crash", "shutdown", "pause", "start", "wipe"):
            return
        for node in (stage.nodes[name] for name in stage.resolve(spec)):
            if action == "wipe":
                stage.servers[node.name].wipe()
            elif action == "start":
                node.start()
            elif action == "pause" and node.is_wanted:
                effect.paused.append(node)
                node.pause(True)
            elif node.is_wanted or node.is_stopping:
                effect.down.append(node)
                (node.end if action == "crash" else node.shut_down)()

    def act_as_admin(self, _: Effect, action: str, spec: Any) -> None:
        admin = self.stage.admin
        if action == "create-topic":
            declared = self.stage.topics.get(spec["topic"], {})
            self.track(admin.create_topic(spec["topic"], declared if len(spec) == 1 else spec))
        elif operation := {
            "delete-topic": admin.delete_topic,
            "add-partitions": admin.add_partitions,
            "elect": admin.elect,
            "reassign": admin.reassign,
            "delete-records": admin.delete_records,
            "reset-offsets": admin.reset_offsets,
        }.get(action):
            self.track(operation(spec))

    def end(self, effect: Effect) -> None:
        if not effect.is_active:
            return
        effect.is_active = False
        self.effects.remove(effect)
        for node in effect.paused:
            if node.is_paused and not any(node in other.paused for other in self.effects):
                node.pause(False)
        for node in effect.down:
            if not any(node in other.down for other in self.effects):
                node.start()
        asyncio.get_running_loop().call_soon(self.stage.proxy.deliver)
