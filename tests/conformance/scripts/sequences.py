"""Random request sequences. Each script has its own seed, and each request a random version."""

from __future__ import annotations

from collections.abc import Sequence
from random import Random
from typing import TypeVar

from . import admin, records
from .groups import Consumer, Group, Member
from rig.batches import PAST, Record, batch
from rig.session import Session, new_topic

T = TypeVar("T")
STEPS = 40


class Dice:
    """Uses only `random()`, the one method whose results Python keeps across releases."""

    def __init__(self, seed: str) -> None:
        self.random = Random(seed)

    def pick(self, choices: Sequence[T]) -> T:
        return choices[int(self.random.random() * len(choices))]


def log(s: Session, dice: Dice) -> None:
    topic, end = s.create_topic("t"), 0
    states = {7000: (0, 0), 7001: (0, 0)}  # the next epoch and sequence of each producer
    sent: list[bytes] = []
    for step in range(STEPS):
        action = dice.pick(
            [
                "write",
                "idempotent",
                "idempotent",
                "resend",
                "read",
                "read",
                "list",
                "list",
                "delete",
            ]
        )
        label, offset = f"{step}-{action}", dice.pick(range(end + 2))
        if action == "read":
            size = dice.pick([1, 90, 170, 300])
            s.check(
                label,
                "Fetch",
                **records.fetch_body(topic, offset, PartitionMaxBytes=size),
                IsolationLevel=dice.pick([0, 1]),
            )
        elif action == "list":
            records.list_offsets(s, label, topic, dice.pick([-1, -2, -3, PAST + step, PAST + 50]))
        elif action == "delete":
            records.delete_records(s, label, topic, dice.pick([offset // 2, offset]))
        elif action == "resend" and sent:
            records.produce(s, label, topic, dice.pick(sent[-7:]))
        else:
            new = [
                Record(value=b"%d" % step, timestamp=PAST + dice.pick(range(60)))
                for _ in range(dice.pick([1, 2, 3]))
            ]
            producer = (-1, -1, -1)
            if action != "write":
                epoch, sequence = states[who := dice.pick(list(states))]
                producer = dice.pick(
                    [(who, epoch, sequence)] * 4
                    + [(who, epoch, sequence + 1), (who, epoch + 1, 0), (who, max(epoch - 1, 0), 0)]
                )
            data = batch(new, codec=dice.pick(["none", "none", "gzip"]), producer=producer)
            result = records.produce(s, label, topic, data)["Responses"][0]["PartitionResponses"][0]
            if result["BaseOffset"] >= end:
                end = result["BaseOffset"] + len(new)
                if action != "write":
                    states[producer[0]] = (producer[1], producer[2] + len(new))
                    sent.append(data)
            elif result["ErrorCode"] == 0:
                s.cluster.dropped_batches.append(len(new))


def classic(s: Session, dice: Dice) -> None:
    """One static member at a time, so that no request waits for another member."""
    topic, group = s.create_topic("t", [[1], [1]]), Group(s, "g")
    members = [Member(group, "a", topic, "i"), Member(group, "b", topic, "i")]
    for step in range(STEPS):
        action = dice.pick(
            [
                "join",
                "join",
                "restart",
                "sync",
                "sync",
                "heartbeat",
                "commit",
                "commit",
                "outside",
                "offsets",
                "describe",
                "leave",
                "delete",
                "delete-offsets",
            ]
        )
        label, member = f"{step}-{action}", dice.pick(members)
        match action:
            case "join" | "restart":
                member.id = "" if action == "restart" else member.id
                member.join(label)
            case "sync":
                member.sync(label, member)
            case "heartbeat":
                member.heartbeat(label, GenerationId=member.generation - dice.pick([0, 0, 1]))
            case "commit":
                member.commit(label, topic, step)
            case "outside":
                group.commit(label, topic, step, [1])
            case "offsets":
                group.offsets(label, dice.pick([topic, None]))
            case "describe":
                group.describe(label)
            case "leave":
                group.remove(label, member.id, dice.pick(["i", None]))
            case "delete":
                group.delete(label)
            case _:
                group.delete_offsets(label, topic, [0, 1])


def consumers(s: Session, dice: Dice) -> None:
    topic, group = s.create_topic("t", [[1]] * 5), Group(s, "g")
    members = [Consumer(group, name, topic) for name in "abc"]
    for step in range(STEPS):
        member = dice.pick(members)
        action = (
            "join"
            if member.epoch <= 0
            else dice.pick(
                [
                    "heartbeat",
                    "heartbeat",
                    "acknowledge",
                    "acknowledge",
                    "acknowledge",
                    "stale",
                    "commit",
                    "describe",
                    "leave",
                    "join",
                    "subscribe",
                ]
            )
        )
        label = f"{step}-{member.name}-{action}"
        match action:
            case "join":
                member.join(label)
            case "heartbeat":
                member.heartbeat(label)
            case "acknowledge":
                member.acknowledge(label)
            case "stale":
                member.heartbeat(
                    label,
                    MemberEpoch=max(member.epoch - 1, 1),
                    TopicPartitions=dice.pick([member.assigned, None]),
                )
            case "commit":
                member.commit(label, dice.pick([0, 0, -1]))
            case "describe":
                group.describe_consumers(label)
            case "leave":
                member.heartbeat(label, MemberEpoch=-1)
            case _:
                member.heartbeat(label, SubscribedTopicNames=dice.pick([[], [topic.name]]))


def topics(s: Session, dice: Dice) -> None:
    keys = ["retention.bytes", "cleanup.policy", "min.insync.replicas"]
    for step in range(STEPS):
        action = dice.pick(
            ["create", "create", "grow", "delete", "change", "replace", "configs", "partitions"]
        )
        label, name, key = f"{step}-{action}", s.name(dice.pick("ab")), dice.pick(keys)
        value = dice.pick(["2", "2", "compact", "-1"])
        replicas = [dice.pick([[1, 2], [2, 3], [3, 1], [3]]) for _ in range(dice.pick([1, 2]))]
        match action:
            case "create":
                admin.create(s, label, new_topic(name, replicas, dice.pick([{}, {key: value}])))
                s.find_topic(name)
            case "grow":
                admin.grow(s, label, name, dice.pick([2, 3, 4]), replicas)
            case "delete":
                admin.delete(s, label, name)
            case "change":
                admin.change(s, label, name, (key, dice.pick([0, 0, 1, 2, 3]), value))
            case "replace":
                admin.replace(s, label, name, {key: value})
            case "configs":
                s.await_metadata()
                admin.describe(s, label, name, keys)
            case _:
                s.await_metadata()
                admin.describe_partitions(s, label, name)


KINDS = [log, classic, consumers, topics]
