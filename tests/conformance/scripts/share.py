"""Share groups (KIP-932), since Kafka 4.2."""

from __future__ import annotations

import base64
import time
from collections.abc import Sequence
from typing import Any

from .authorization import grant, on_cluster
from .groups import Consumer, Group
from .records import produce
from .security import GROUP
from .sequences import Dice
from .transactions import Producer
from rig.batches import Record, batch
from rig.clusters import wait_until
from rig.session import TOPIC, Session, Topic
from rig.wire import Struct

GAP, ACCEPT, RELEASE, REJECT, RENEW = range(5)
SETTINGS = (
    ("share.coordinator.state.topic.num.partitions", "1"),
    ("group.share.min.record.lock.duration.ms", "1000"),
    ("group.share.partition.max.record.locks", "100"),
    ("group.share.max.size", "3"),
)
Ack = tuple[int, ...]  # the first offset, the last one, and the types


def settle() -> None:
    """Waits for a write to the share coordinator that no response reports."""
    time.sleep(0.7)


class Queue:
    """A share group and its topic."""

    def __init__(self, s: Session, name: str, replicas: Sequence[Sequence[int]] = ((1,),)) -> None:
        self.s, self.name, self.topic = s, s.name(name), s.create_topic(name, replicas)
        self.coordinator, self.leader = s.coordinator(self.name), replicas[0][0]
        self.sessions: dict[str, int] = {}
        self.epochs: dict[str, int] = {}
        self.state_coordinator()

    def key(self) -> str:
        return f"{self.name}:{base64.urlsafe_b64encode(self.topic.id.bytes).decode()[:22]}:0"

    def state_coordinator(self) -> int:
        def find() -> int:
            found = self.s.ask("FindCoordinator", KeyType=2, CoordinatorKeys=[self.key()])
            return int(found["Coordinators"][0]["NodeId"])

        def is_ready() -> bool:
            return (to := find()) > 0 and not self.s.ask(
                "ReadShareGroupStateSummary", to, **self.state()
            )["Results"][0]["Partitions"][0]["ErrorCode"]

        wait_until("there is a share coordinator", is_ready)
        return find()

    def state(self, **partition: Any) -> Struct:
        topics = [{"TopicId": self.topic.id, "Partitions": [partition]}]
        return {"GroupId": self.name, "Topics": topics}

    def stored(self, label: str, epoch: int = 0) -> None:
        to = self.state_coordinator()
        self.s.check(label, "ReadShareGroupState", to, **self.state(LeaderEpoch=epoch))

    def configure(self, label: str | None, name: str, value: str) -> None:
        group = {"ResourceType": 32, "ResourceName": self.name}
        configs = [{"Name": f"share.{name}", "Value": value}]
        self.s.check(label, "IncrementalAlterConfigs", Resources=[group | {"Configs": configs}])
        self.s.await_metadata()

    def write(self, *counts: int) -> None:
        for count in counts:
            produce(self.s, None, self.topic, batch([Record()] * count), to=self.leader)

    def ask(self, label: str | None, api: str, **body: Any) -> Struct:
        return self.s.check(label, api, self.coordinator, **{"GroupId": self.name} | body)

    def reset(self, label: str | None, offset: int, partition: int = 0) -> Queue:
        partitions = [{"PartitionIndex": partition, "StartOffset": offset}]
        topics = [{"TopicName": self.topic.name, "Partitions": partitions}]
        self.ask(label, "AlterShareGroupOffsets", Topics=topics)
        return self

    def offsets(self, label: str, topics: list[Struct] | None = None) -> None:
        groups = [{"GroupId": self.name, "Topics": topics}]
        self.s.check(label, "DescribeShareGroupOffsets", self.coordinator, Groups=groups)

    def describe(self, label: str) -> None:
        body = {"GroupIds": [self.name], "IncludeAuthorizedOperations": True}
        self.s.check(label, "ShareGroupDescribe", self.coordinator, **body)

    def heartbeat(self, label: str, member: str, **more: Any) -> None:
        body = {"MemberId": member, "MemberEpoch": self.epochs.get(member, 0)} | more
        if body["MemberEpoch"] == 0:
            body.setdefault("SubscribedTopicNames", [self.topic.name])
        response = self.ask(label, "ShareGroupHeartbeat", client=self.client(member), **body)
        if not response["ErrorCode"]:
            self.epochs[member] = max(response["MemberEpoch"], 0)

    def client(self, member: str) -> str:
        return f"{self.name.removeprefix(self.s.name(''))}-{member}"

    def send(self, label: str, api: str, member: str, acks: Sequence[Ack], **more: Any) -> Struct:
        batches = [{"FirstOffset": a, "LastOffset": b, "AcknowledgeTypes": t} for a, b, *t in acks]
        body = self.state(AcknowledgementBatches=batches) | {"MemberId": member}
        body |= {"ShareSessionEpoch": self.sessions.get(member, 0), "to": self.leader} | more
        response = self.s.check(label, api, client=self.client(member), **body)
        if not response["ErrorCode"]:
            self.sessions[member] = body["ShareSessionEpoch"] + 1
        return response

    def fetch(self, label: str, member: str, *acks: Ack, most: int = 500, **more: Any) -> Struct:
        """The first fetch of a session may have to wait until the leader has loaded the state."""
        wait = 50 if self.sessions.get(member) else 2000
        body = {"MaxRecords": most, "BatchSize": most, "MinBytes": 1, "MaxWaitMs": wait} | more
        return self.send(label, "ShareFetch", member, acks, **body)

    def ack(self, label: str, member: str, *acks: Ack, **more: Any) -> None:
        self.send(label, "ShareAcknowledge", member, acks, **more)

    def disconnect(self, member: str) -> None:
        self.s.connections.pop((self.leader, self.s.name(self.client(member)))).close()
        self.sessions.pop(member)
        settle()


def acquired(response: Struct) -> list[tuple[int, int]]:
    partitions = [one for topic in response["Responses"] for one in topic["Partitions"]]
    return [(r["FirstOffset"], r["LastOffset"]) for p in partitions for r in p["AcquiredRecords"]]


def members(s: Session) -> None:
    q = Queue(s, "q")
    q.describe("unknown")
    q.heartbeat("unknown-group", "a", MemberEpoch=1)
    q.heartbeat("no-topics", "a", SubscribedTopicNames=[])
    q.heartbeat("no-member", "")
    q.heartbeat("static-leave", "a", MemberEpoch=-2)
    q.heartbeat("join", "a", RackId="r")
    asked = {"Groups": [{"GroupId": q.name, "Topics": None}]}
    wait_until(
        "the partition is initialized",
        lambda: s.ask("DescribeShareGroupOffsets", q.coordinator, **asked)["Groups"][0]["Topics"],
    )
    q.heartbeat("assigned", "a")
    q.heartbeat("unchanged", "a")
    q.heartbeat("previous-epoch", "a", MemberEpoch=q.epochs["a"] - 1)
    q.heartbeat("future-epoch", "a", MemberEpoch=99)
    q.heartbeat("unknown-member", "x", MemberEpoch=1)
    for member in "bcd":
        q.heartbeat(f"{member}-joins", member)
    q.heartbeat("rejoins", "a", MemberEpoch=0)
    q.heartbeat("other-topic", "c", SubscribedTopicNames=[s.name("none")])
    q.describe("three")
    q.offsets("not-started")

    def own(listed: Struct) -> Struct:
        return listed | {"Groups": [g for g in listed["Groups"] if g["GroupId"] == q.name]}

    s.check("list", "ListGroups", q.coordinator, keep=own)
    Consumer(Group(s, "q"), "e", q.topic).join("consumer-joins")
    Group(s, "q").commit("commit", q.topic)
    s.check("fetch-offsets", "OffsetFetch", q.coordinator, 9, Groups=[{"GroupId": q.name}])
    q.ask("delete-offsets", "OffsetDelete")
    topics = [{"TopicName": q.topic.name}, {"TopicName": s.name("none")}]
    for state in ("in-use", "empty", "deleted"):
        q.ask(f"{state}-delete-offsets", "DeleteShareGroupOffsets", Topics=topics)
        q.offsets(f"{state}-offsets")
        q.reset(f"{state}-reset", 0)
        q.reset(f"{state}-reset-unknown", 0, partition=7)
        q.offsets(f"{state}-named", [topic | {"Partitions": [0]} for topic in topics])
        s.check(f"{state}-delete", "DeleteGroups", q.coordinator, GroupsNames=[q.name])
        for member in "abc":
            q.heartbeat(f"{state}-{member}-leaves", member, MemberEpoch=-1)
        q.describe(f"{state}-after")
    other = Queue(s, "other")
    Group(s, "other").commit("other-commits", other.topic)
    other.heartbeat("joins-consumer-group", "a")
    other.reset("resets-consumer-group", 0)


def sessions(s: Session) -> None:
    q = Queue(s, "q", [[1, 2]]).reset(None, 0)
    q.write(3, 3, 3)
    q.fetch("no-session", "a", ShareSessionEpoch=1)
    q.ack("ack-opens", "a")
    q.fetch("opens-with-ack", "a", (0, 0, ACCEPT))
    q.fetch("no-member", "")
    q.fetch("follower", "f", to=2)
    q.fetch("unknown-topic", "g", Topics=[{"TopicId": Topic("").id, "Partitions": [{}]}])
    q.fetch("unknown-partition", "h", **q.state(PartitionIndex=5))
    q.fetch("whole-batch", "a", most=2)
    q.fetch("rest", "b", BatchSize=1)
    q.fetch("nothing", "b")
    q.fetch("wrong-epoch", "a", ShareSessionEpoch=9)
    for label, acks in {
        "not-owner": [(3, 3, ACCEPT)],
        "partly-owner": [(0, 0, ACCEPT), (3, 3, ACCEPT)],
        "past-end": [(9, 9, ACCEPT)],
        "backward": [(2, 1, ACCEPT)],
        "unordered": [(2, 2, ACCEPT), (0, 0, ACCEPT)],
        "no-type": [(0, 0)],
        "too-few-types": [(0, 2, ACCEPT, ACCEPT)],
        "undeclared-renew": [(0, 0, RENEW)],
        "mixed": [(0, 2, ACCEPT, RELEASE, REJECT)],
        "below-start": [(0, 0, ACCEPT)],
        "twice": [(2, 2, ACCEPT)],
    }.items():
        q.ack(label, "a", *acks)
    q.stored("after-mixed")
    q.offsets("lag")
    q.fetch("with-ack", "b", (3, 4, ACCEPT))
    q.ack("close", "b", (5, 5, GAP), ShareSessionEpoch=-1)
    settle()
    q.fetch("after-close", "a")
    q.disconnect("a")
    q.fetch("after-disconnect", "b")
    q.stored("end")


def limits(s: Session) -> None:
    q = Queue(s, "poison").reset(None, 0)
    q.write(8, 2)
    for turn in range(24):
        ranges = acquired(q.fetch(f"poison-{turn}", "a"))
        q.ack(f"release-{turn}", "a", *((*one, RELEASE) for one in ranges))
    q.offsets("archived")

    q = Queue(s, "window").reset(None, 0)
    q.write(60, 60, 5)
    q.fetch("fills-window", "a")
    q.ack("all-but-first", "a", (1, 119, ACCEPT))
    q.fetch("window-full", "a")
    q.ack("first", "a", (0, 0, ACCEPT))
    q.fetch("window-open", "a")


def locks(s: Session) -> None:
    q = Queue(s, "q").reset(None, 0)
    for name, value in (("record.lock.duration.ms", "60001"), ("auto.offset.reset", "none")):
        q.configure(f"invalid-{name}", name, value)
    q.configure("duration", "record.lock.duration.ms", "4000")
    q.write(2)
    q.fetch("locked", "a")
    q.fetch("unavailable", "b")
    if s.version("ShareAcknowledge") > 1:
        q.fetch("renews-and-fetches", "a", (0, 0, RENEW), IsRenewAck=True)
        q.ack("renew", "a", (0, 0, RENEW), IsRenewAck=True)
    q.fetch("expired", "b", MaxWaitMs=10000)
    q.ack("too-late", "a", (1, 1, ACCEPT))


def starts(s: Session) -> None:
    for policy in ("latest", "earliest", "by_duration:PT1H"):
        name = policy.partition("_")[0]
        q = Queue(s, name).reset(None, -1)
        q.configure(None, "auto.offset.reset", policy)
        q.write(1)
        q.fetch(name, "a")
        q.stored(f"{name}-stored")
    q = Queue(s, "deleted").reset(None, 0)
    q.write(2, 2)
    topics = [{"Name": q.topic.name, "Partitions": [{"Offset": 3}]}]
    s.ask("DeleteRecords", Topics=topics, TimeoutMs=30000)
    q.fetch("below-log-start", "a")
    q.fetch("at-log-start", "a")


def isolation(s: Session) -> None:
    for level in ("read_committed", "read_uncommitted"):
        q = Queue(s, level).reset(None, 0)
        q.configure(None, "isolation.level", level)
        producer = Producer(s, level).start()
        for commit in (True, False):
            producer.send(f"{level}-send-{commit}", q.topic)
            producer.end(f"{level}-end-{commit}", commit)
        producer.send(f"{level}-open", q.topic)
        q.fetch(level, "a")
        producer.end(f"{level}-end", True)


def coordinator(s: Session) -> None:
    q = Queue(s, "q")
    to = q.state_coordinator()

    def call(label: str, api: str, **partition: Any) -> None:
        s.check(label, api.replace("*", "ShareGroupState"), to, **q.state(**partition))

    def write(label: str, *batches: Ack, **more: Any) -> None:
        keys = ("FirstOffset", "LastOffset", "DeliveryState", "DeliveryCount")
        states = [dict(zip(keys, one, strict=True)) for one in batches]
        call(label, "Write*", StateBatches=states, **{"StateEpoch": 2, "LeaderEpoch": 3} | more)
        q.stored(f"{label}-stored", 3)

    s.check("invalid-key", "FindCoordinator", 1, 6, KeyType=2, CoordinatorKeys=["g"])
    s.check("wrong-broker", "ReadShareGroupState", to % 3 + 1, **q.state())
    write("uninitialized")
    call("no-summary", "Read*Summary")
    call("unknown-partition", "Initialize*", Partition=4)
    call("initialize", "Initialize*", StateEpoch=2, StartOffset=-1)
    call("old-initialize", "Initialize*", StateEpoch=1)
    call("fence", "Read*", LeaderEpoch=3)
    call("no-epoch", "Read*", LeaderEpoch=-1)
    call("old-read", "Read*", LeaderEpoch=2)
    write("old-leader", LeaderEpoch=2)
    write("old-state", StateEpoch=1)
    write("first", (0, 9, 0, 1), (12, 13, 2, 1))
    write("overlap", (3, 4, 2, 1), (8, 12, 0, 2))
    write("advance", (5, 5, 2, 1), StartOffset=4)
    write("late", (0, 0, 0, 1))
    call("summary", "Read*Summary")
    call("delete", "Delete*")
    q.stored("deleted")


def failover(s: Session) -> None:
    """Results survive a new leader. Locks do not, nor do the counts of open deliveries."""
    q = Queue(s, "q", [[1, 2]]).reset(None, 0)
    q.write(5)
    q.fetch("first", "a")
    q.ack("ack", "a", (1, 3, ACCEPT, RELEASE, REJECT))
    q.fetch("second", "a")
    topics = [{"Name": q.topic.name, "Partitions": [{"Replicas": [2]}]}]
    s.ask("AlterPartitionReassignments", Topics=topics)
    s.await_metadata()
    q.ack("former-leader", "a", (0, 0, ACCEPT))
    q.leader = 2
    q.fetch("new-leader", "b")
    q.offsets("offsets")


def rights(s: Session) -> None:
    for kind, name in ((GROUP, "group"), (TOPIC, "topic")):
        for operation in ("nothing", "describe", "read", "delete"):
            q = Queue(s, label := f"{name}-{operation}").reset(None, 0)
            q.write(1)
            s.ask("CreateAcls", Creations=[grant(kind, q.name, operation)])
            s.await_metadata()
            named = {"TopicName": q.topic.name}
            q.offsets(f"{label}-offsets")
            q.offsets(f"{label}-named", [named | {"Partitions": [0]}])
            q.reset(f"{label}-reset", 0)
            q.fetch(f"{label}-fetch", "a")
            q.ack(f"{label}-ack", "a", (0, 0, ACCEPT))
            q.ask(f"{label}-delete", "DeleteShareGroupOffsets", Topics=[named])
            q.heartbeat(f"{label}-join", "a")
            q.describe(f"{label}-describe")
    s.ask("CreateAcls", Creations=[on_cluster("alter")])
    s.await_metadata()
    for api in ("Initialize*", "Read*", "Write*", "Delete*", "Read*Summary"):
        s.check(api.replace("*", ""), api.replace("*", "ShareGroupState"), **q.state())


def deliveries(s: Session, dice: Dice) -> None:
    """Two members fetch and acknowledge at random, also records that they no longer hold."""
    q = Queue(s, "q").reset(None, 0)
    q.write(3, 4)
    seen = {member: acquired(q.fetch(f"open-{member}", member, most=1)) for member in "ab"}
    for step in range(60):
        member, action = dice.pick("ab"), dice.pick("wfffaaaa")
        if action == "w":
            q.write(dice.pick((1, 2, 5)))
        elif action == "f" or not seen[member]:
            sizes = {"most": dice.pick((1, 3, 50)), "BatchSize": dice.pick((2, 50))}
            mode = dice.pick((0, 1))
            seen[member] += acquired(q.fetch(f"{step}", member, ShareAcquireMode=mode, **sizes))
        else:
            first, last = one = dice.pick(seen[member])
            if dice.pick(range(6)):
                seen[member].remove(one)
            count = dice.pick((1, last - first + 1))
            types = [dice.pick((ACCEPT, REJECT, *[RELEASE] * 6)) for _ in range(count)]
            q.ack(f"{step}", member, (first, last, *types))
    q.stored("stored")
    q.offsets("offsets")


SCRIPTS = (members, sessions, limits, locks, starts, isolation, coordinator, failover)
