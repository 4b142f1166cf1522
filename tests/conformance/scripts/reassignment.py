"""Moving partitions, the settings that throttle a move, and the description of the quorum."""

from __future__ import annotations

from collections.abc import Sequence
from operator import itemgetter
from typing import Any

from .admin import APPEND, BROKER, DELETE, SET, change, describe, describe_partitions
from .outage import await_isr, stop_broker_2
from .records import fetch, produce
from rig.batches import batch
from rig.clusters import wait_until
from rig.session import Session, Topic
from rig.wire import NO_ID, Struct

ALTER, LIST = "AlterPartitionReassignments", "ListPartitionReassignments"


def move(
    s: Session, label: str, name: str, replicas: Sequence[int] | None, index: int = 0, **more: Any
) -> None:
    """Without `replicas`, this cancels."""
    partitions = [{"PartitionIndex": index, "Replicas": replicas}]
    s.check(label, ALTER, Topics=[{"Name": name, "Partitions": partitions}], **more)


def ongoing(s: Session, label: str | None, *names: str) -> Struct:
    return s.check(label, LIST, Topics=[{"Name": n, "PartitionIndexes": [0, 7]} for n in names])


def await_end(s: Session, topic: Topic) -> None:
    wait_until(f"{topic.name} has moved", lambda: not ongoing(s, None, topic.name)["Topics"])
    s.await_metadata()


def reassignment(s: Session) -> None:
    topic = s.create_topic("t", [[1, 2]])
    produce(s, None, topic, batch())
    targets: dict[str, list[int]] = {"empty": [], "unknown-broker": [1, 9], "twice": [1, 1]}
    for label, replicas in targets.items():
        move(s, label, topic.name, replicas)
    move(s, "unknown-topic", s.name("none"), [1])
    move(s, "unknown-partition", topic.name, [1], 7)
    move(s, "cancel-nothing", topic.name, None)
    s.check("no-topics", ALTER)
    ongoing(s, "list-none", topic.name, s.name("none"))
    s.check("list-without-time", LIST, TimeoutMs=0, Topics=[])
    if s.version(ALTER) >= 1:
        move(s, "fixed-factor", topic.name, [1, 2, 3], AllowReplicationFactorChange=False)
    steps = {"same": [1, 2], "reorder": [2, 1], "shrink": [2], "elsewhere": [3], "grow": [3, 1]}
    for label, replicas in steps.items():
        move(s, label, topic.name, replicas)
        await_end(s, topic)
        describe_partitions(s, f"after-{label}", topic.name)
    fetch(s, "new-leader", topic, to=3)
    fetch(s, "removed-replica", topic, to=2)


def throttles(s: Session) -> None:
    topic = s.create_topic("t")
    replicas, rate = "leader.replication.throttled.replicas", "leader.replication.throttled.rate"
    for label, value in {"list": "0:1,0:2", "all": "*", "invalid": "0-1", "empty": ""}.items():
        change(s, f"replicas-{label}", topic.name, (replicas, SET, value))
    change(s, "replicas-append", topic.name, (replicas, APPEND, "0:3"))
    change(s, "rate", "1", (rate, SET, "1000"), ("log.retention.ms", SET, "99999999"), kind=BROKER)
    change(s, "min-isr", "1", ("min.insync.replicas", SET, "2"), kind=BROKER)
    s.await_metadata()
    describe(s, "replicas", topic.name, [replicas, "retention.ms"])
    describe(s, "one-broker", "1", ["log.retention.ms"], BROKER)
    names = (rate, "log.retention.ms", "replica.alter.log.dirs.io.max.bytes.per.second")
    change(s, "clear", "1", *((name, DELETE, None) for name in names), kind=BROKER)
    s.await_metadata()
    describe(s, "cleared", "1", ["log.retention.ms"], BROKER)


def stalled_reassignment(s: Session) -> None:
    """A move to a broker that is down stays in progress."""
    everywhere = s.create_topic("everywhere", [[1, 2, 3]])
    topic, other = s.create_topic("t", [[1, 3]]), s.create_topic("u", [[1, 3]])
    stop_broker_2(s, everywhere)
    for each in (topic, other):
        move(s, f"start-{each.name[-1]}", each.name, [2, 3])
    s.await_metadata()
    ongoing(s, "list", topic.name)
    s.check("list-all", LIST, Topics=None)
    describe_partitions(s, "moving", topic.name)
    move(s, "cancel", topic.name, None)
    s.await_metadata()
    describe_partitions(s, "canceled", topic.name)
    s.cluster.start_broker(2)
    s.brokers.append(2)
    await_isr(s, everywhere, 3)
    await_end(s, other)
    describe_partitions(s, "completed", other.name)


def members(response: Struct) -> Struct:
    """The controller's ID, offsets and times differ, so only the brokers and errors remain."""

    def reduced(state: Struct) -> Struct:
        fixed = {"LogEndOffset": 0, "LastFetchTimestamp": -1, "LastCaughtUpTimestamp": -1}
        return state | fixed | {"ReplicaDirectoryId": NO_ID}

    for topic in response["Topics"]:
        for quorum in topic["Partitions"]:
            for voter in quorum["CurrentVoters"]:
                voter["ReplicaId"] = int(voter["ReplicaId"] == quorum["LeaderId"])
            quorum.update(LeaderId=0, LeaderEpoch=0, HighWatermark=int(quorum["HighWatermark"] > 0))
            for role in ("CurrentVoters", "Observers"):
                quorum[role] = sorted(map(reduced, quorum[role]), key=itemgetter("ReplicaId"))
    nodes = [node | {"NodeId": 1, "Listeners": []} for node in response["Nodes"]]
    return response | {"Nodes": nodes}


def quorum(s: Session) -> None:
    s.await_metadata()
    cases = {"metadata": ("__cluster_metadata", 0), "other-partition": ("__cluster_metadata", 1)}
    for label, (name, index) in (cases | {"other-topic": ("orders", 0)}).items():
        topics = [{"TopicName": name, "Partitions": [{"PartitionIndex": index}]}]
        s.check(label, "DescribeQuorum", keep=members, Topics=topics)


SCRIPTS = [reassignment, quorum]
ALONE = [throttles]
