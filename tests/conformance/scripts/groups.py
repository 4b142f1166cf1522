"""Consumer groups of both protocols, and their offsets."""

from __future__ import annotations

import struct
from collections.abc import Sequence
from typing import Any

from .admin import grow
from rig.clusters import wait_until
from rig.session import Pending, Session, Topic
from rig.wire import Struct

MEMBER_ID_REQUIRED = 79


class Group:
    def __init__(self, s: Session, suffix: str) -> None:
        self.s, self.id = s, s.name(suffix) if suffix else ""
        self.coordinator = s.coordinator(self.id)

    def check(self, label: str | None, api: str, **body: Any) -> Struct:
        return self.s.check(label, api, self.coordinator, **body)

    def describe(self, label: str | None, **more: Any) -> Struct:
        # Kafka describes committed state, and rejects a join before the new group is committed.
        self.s.ask(
            "OffsetFetch", self.coordinator, Groups=[{"GroupId": self.id}], RequireStable=True
        )
        return self.check(label, "DescribeGroups", Groups=[self.id], **more)

    def describe_consumers(self, label: str | None, **more: Any) -> Struct:
        return self.check(label, "ConsumerGroupDescribe", GroupIds=[self.id], **more)

    def listed(self, label: str, **filters: Any) -> None:
        self.check(
            label,
            "ListGroups",
            **filters,
            keep=lambda response: {
                **response,
                "Groups": [group for group in response["Groups"] if group["GroupId"] == self.id],
            },
        )

    def await_rebalance(self) -> None:
        wait_until(
            "the group rebalances",
            lambda: self.describe(None)["Groups"][0]["GroupState"] == "PreparingRebalance",
        )

    def commit(
        self,
        label: str | None,
        topic: Topic,
        offset: int = 5,
        partitions: Sequence[int] = (0,),
        text: str | None = "",
        **more: Any,
    ) -> None:
        offsets = [
            {
                "PartitionIndex": index,
                "CommittedOffset": offset,
                "CommittedMetadata": text,
                "CommittedLeaderEpoch": 3,
            }
            for index in partitions
        ]
        self.check(
            label,
            "OffsetCommit",
            GroupId=self.id,
            Topics=[{"Name": topic.name, "TopicId": topic.id, "Partitions": offsets}],
            **more,
        )

    def offsets(self, label: str, topic: Topic | None = None, **member: Any) -> None:
        topics = [{"Name": topic.name, "PartitionIndexes": [0, 1, 9]}] if topic else None
        with_ids = [{**topics[0], "TopicId": topic.id}] if topic and topics else None
        self.check(
            label,
            "OffsetFetch",
            version=max(self.s.version("OffsetFetch"), 1 if topic else 2),
            GroupId=self.id,
            Topics=topics,
            Groups=[{"GroupId": self.id, "Topics": with_ids, **member}],
        )

    def delete_offsets(self, label: str, topic: Topic, partitions: Sequence[int] = (0,)) -> None:
        self.check(
            label,
            "OffsetDelete",
            GroupId=self.id,
            Topics=[
                {
                    "Name": topic.name,
                    "Partitions": [{"PartitionIndex": index} for index in partitions],
                }
            ],
        )

    def delete(self, label: str) -> None:
        self.check(label, "DeleteGroups", GroupsNames=[self.id])

    def remove(self, label: str, member: str, instance: str | None = None) -> None:
        version = max(self.s.version("LeaveGroup"), 3 if instance else 0)
        self.check(
            label,
            "LeaveGroup",
            version=version,
            GroupId=self.id,
            MemberId=member,
            Members=[{"MemberId": member, "GroupInstanceId": instance}],
        )


class Member:
    """A member of a classic group, with its own connection."""

    def __init__(self, group: Group, name: str, topic: Topic, instance: str | None = None) -> None:
        self.group, self.name, self.instance = group, name, instance
        self.id, self.generation = "", -1
        self.subscription = (
            struct.pack(">hih", 0, 1, len(topic.name)) + topic.name.encode() + struct.pack(">i", -1)
        )

    def begin(self, api: str, **body: Any) -> Pending:
        version = self.group.s.version(api)
        if self.instance:
            version = max(version, 5 if api == "JoinGroup" else 3)
        return self.group.s.begin(
            api,
            self.group.coordinator,
            version,
            self.name,
            **{
                "GroupId": self.group.id,
                "MemberId": self.id,
                "GroupInstanceId": self.instance,
                **body,
            },
        )

    def begin_join(self, label: str, protocols: Sequence[str] = ("range",), **more: Any) -> Pending:
        """Gets a member ID first if the version requires one (KIP-394)."""
        body = {
            "SessionTimeoutMs": 60000,
            "RebalanceTimeoutMs": 60000,
            "ProtocolType": "consumer",
            "Protocols": [{"Name": name, "Metadata": self.subscription} for name in protocols],
            **more,
        }
        pending = self.begin("JoinGroup", **body)
        if pending.version < 4 or self.id or self.instance or "MemberId" in more:
            return pending
        response = self.group.s.finish(f"{label}-first", pending)
        if response["ErrorCode"] == MEMBER_ID_REQUIRED:
            self.id = response["MemberId"]
        return self.begin("JoinGroup", **body)

    def finish_join(self, label: str, pending: Pending) -> None:
        response = self.group.s.finish(label, pending)
        if not response["ErrorCode"]:
            self.id, self.generation = response["MemberId"], response["GenerationId"]

    def join(self, label: str, protocols: Sequence[str] = ("range",), **more: Any) -> None:
        self.finish_join(label, self.begin_join(label, protocols, **more))

    def sync(self, label: str, *members: Member, **more: Any) -> None:
        assignments = [{"MemberId": each.id, "Assignment": each.name.encode()} for each in members]
        self.group.s.finish(
            label,
            self.begin(
                "SyncGroup",
                **{
                    "GenerationId": self.generation,
                    "Assignments": assignments,
                    "ProtocolType": "consumer",
                    "ProtocolName": "range",
                    **more,
                },
            ),
        )

    def heartbeat(self, label: str, **more: Any) -> None:
        self.group.s.finish(
            label, self.begin("Heartbeat", **{"GenerationId": self.generation, **more})
        )

    def commit(self, label: str, topic: Topic, offset: int = 5, **more: Any) -> None:
        self.group.commit(
            label,
            topic,
            offset,
            **{
                "MemberId": self.id,
                "GenerationIdOrMemberEpoch": self.generation,
                "GroupInstanceId": self.instance,
                **more,
            },
        )


class Consumer:
    """A member of a KIP-848 group."""

    def __init__(self, group: Group, name: str, topic: Topic, instance: str | None = None) -> None:
        self.group, self.name, self.topic, self.instance = group, name, topic, instance
        self.epoch = 0
        self.assigned: list[Struct] = []

    def heartbeat(self, label: str, **more: Any) -> None:
        body = {
            "GroupId": self.group.id,
            "MemberId": self.name,
            "MemberEpoch": self.epoch,
            "InstanceId": self.instance,
            **more,
        }
        response = self.group.check(label, "ConsumerGroupHeartbeat", **body)
        if not response["ErrorCode"]:
            self.epoch = response["MemberEpoch"]
            if response["Assignment"] is not None:
                self.assigned = response["Assignment"]["TopicPartitions"]

    def join(self, label: str, **more: Any) -> None:
        self.heartbeat(
            label,
            **{
                "MemberEpoch": 0,
                "RebalanceTimeoutMs": 60000,
                "TopicPartitions": [],
                "SubscribedTopicNames": [self.topic.name],
                "ServerAssignor": "range",
                **more,
            },
        )

    def acknowledge(self, label: str) -> None:
        self.heartbeat(label, TopicPartitions=self.assigned)

    def commit(self, label: str, epoch_change: int = 0) -> None:
        self.group.commit(
            label,
            self.topic,
            MemberId=self.name,
            GenerationIdOrMemberEpoch=self.epoch + epoch_change,
        )


def coordinators(s: Session) -> None:
    topic, group = s.create_topic("t"), Group(s, "g")

    def by_role(response: Struct) -> Struct:
        """The placement of __consumer_offsets is random."""
        for found in (response, *response["Coordinators"]):
            if s.cluster.ports.get(found["NodeId"]) == found["Port"]:
                found.update(NodeId=1, Port=s.cluster.ports[1])
        return response

    for label, key, kind in (("group", group.id, 0), ("unnamed", "", 0), ("share", "x", 2)):
        s.check(
            f"find-{label}",
            "FindCoordinator",
            keep=by_role,
            Key=key,
            CoordinatorKeys=[key],
            KeyType=kind,
        )
    s.check("find-several", "FindCoordinator", keep=by_role, CoordinatorKeys=["a", "b", "a"])
    elsewhere = Group(s, "g")
    elsewhere.coordinator = group.coordinator % 3 + 1
    for name, each in {"unknown": group, "elsewhere": elsewhere, "unnamed": Group(s, "")}.items():
        member = Member(each, name, topic)
        member.id, member.generation = "nobody", 1
        member.join(f"{name}-join")
        member.sync(f"{name}-sync")
        member.heartbeat(f"{name}-heartbeat")
        member.commit(f"{name}-commit", topic)
        each.remove(f"{name}-leave", "nobody")
        each.describe(f"{name}-describe", IncludeAuthorizedOperations=True)
        each.describe_consumers(f"{name}-describe-consumers", IncludeAuthorizedOperations=True)
        each.offsets(f"{name}-offsets", topic)
        each.offsets(f"{name}-all-offsets")
        each.delete_offsets(f"{name}-delete-offsets", topic)
        each.delete(f"{name}-delete")
        Consumer(each, "a", topic).heartbeat(f"{name}-consumer-heartbeat", MemberEpoch=1)


def committed_offsets(s: Session) -> None:
    topic, group = s.create_topic("t", [[1], [1]]), Group(s, "g")
    group.commit("only-unknown-topic", Topic(s.name("none")))
    group.describe("no-group-yet")
    group.commit("commit", topic, partitions=[0, 9, -1], text="note")
    group.offsets("fetch", topic)
    group.offsets("fetch-all")
    group.offsets("fetch-unknown-topic", Topic(s.name("none")))
    group.describe("describe")
    group.describe_consumers("describe-consumers")
    group.listed("list")
    group.commit("with-generation", topic, GenerationIdOrMemberEpoch=1)
    group.commit("with-member", topic, MemberId="nobody")
    group.commit("partition-twice", topic, partitions=[0, 0])
    for label, text in {
        "longest": "x" * 4096,
        "too-long": "x" * 4097,
        "umlauts": "ä" * 3000,
        "emoji": "😀" * 2049,
        "null": None,
    }.items():
        group.commit(f"metadata-{label}", topic, text=text)
    group.commit("negative-offset", topic, -7, [1])
    group.offsets("fetch-again", topic)
    group.delete_offsets("delete-offsets", topic, [0, 9])
    group.delete_offsets("delete-offsets-unknown-topic", Topic(s.name("none")))
    group.offsets("after-delete")
    s.delete_topic(topic)
    wait_until(
        "the offsets are deleted",
        lambda: (
            not s.ask(
                "OffsetFetch", group.coordinator, Groups=[{"GroupId": group.id, "Topics": None}]
            )["Groups"][0]["Topics"]
        ),
    )
    group.offsets("after-topic-deleted", topic)
    group.delete("delete-group")
    group.delete("delete-group-again")


def classic_group(s: Session) -> None:
    topic, other, group = s.create_topic("t"), s.create_topic("u"), Group(s, "g")
    a, b = Member(group, "a", topic), Member(group, "b", topic)
    invalid: dict[str, Struct] = {
        "short-session": {"SessionTimeoutMs": 1},
        "long-session": {"SessionTimeoutMs": 2**30},
        "no-protocols": {"Protocols": []},
        "no-type": {"ProtocolType": ""},
    }
    for label, fields in invalid.items():
        Member(group, "x", topic).join(label, **fields)
        group.describe(f"{label}-describe")
    a.join("join", ["range", "sticky"])
    group.describe("completing")
    a.heartbeat("heartbeat-before-sync")
    a.commit("commit-before-sync", topic)
    a.sync("sync-wrong-generation", GenerationId=7)
    a.sync("sync", a)
    a.sync("sync-again")
    a.sync("sync-wrong-protocol", ProtocolName="sticky")
    a.sync("sync-wrong-type", ProtocolType="connect")
    group.describe("stable", IncludeAuthorizedOperations=True)
    for n, filters in enumerate(
        (
            {},
            {"StatesFilter": ["stable"]},
            {"StatesFilter": ["Empty", "x"]},
            {"TypesFilter": ["CLASSIC"]},
            {"TypesFilter": ["consumer"]},
        )
    ):
        group.listed(f"list-{n}", **filters)
    a.heartbeat("heartbeat")
    a.heartbeat("heartbeat-wrong-generation", GenerationId=7)
    a.heartbeat("heartbeat-unknown-member", MemberId="nobody")
    a.commit("commit", topic)
    a.commit("commit-other-topic", other)
    a.commit("commit-wrong-generation", topic, GenerationIdOrMemberEpoch=7)
    group.commit("commit-from-outside", topic)
    group.delete_offsets("delete-subscribed-offsets", topic)
    group.delete_offsets("delete-other-offsets", other)
    group.delete("delete-in-use")
    Member(group, "x", topic).join("other-protocol", ["roundrobin"])
    Member(group, "x", topic).join("other-type", ProtocolType="connect")
    joining = b.begin_join("second-joins")
    group.await_rebalance()
    group.describe("preparing")
    a.heartbeat("heartbeat-in-rebalance")
    a.commit("commit-in-rebalance", topic, 6)
    a.sync("sync-in-rebalance")
    a.join("leader-rejoins", ["sticky", "range"])
    b.finish_join("second-joins", joining)
    a.sync("leader-syncs", a)
    b.sync("second-gets-nothing")
    b.join("follower-rejoins-unchanged")
    group.describe("two-members")
    group.remove("leader-leaves", a.id)
    group.remove("leaves-again", a.id)
    b.heartbeat("heartbeat-after-leave")
    b.join("new-leader")
    group.remove("last-leaves", b.id)
    group.describe("empty")
    group.offsets("offsets-remain")
    Consumer(group, "c", topic).join("consumer-takes-over")
    group.listed("list-after-takeover")


def static_members(s: Session) -> None:
    topic, group = s.create_topic("t"), Group(s, "g")
    old, new = Member(group, "old", topic, "i1"), Member(group, "new", topic, "i1")
    old.join("join")
    old.sync("sync", old)
    new.join("replace")
    new.sync("sync-after-replace")
    old.heartbeat("fenced-heartbeat")
    old.sync("fenced-sync")
    old.join("fenced-join")
    old.commit("fenced-commit", topic, version=max(7, s.version("OffsetCommit")))
    new.heartbeat("unknown-instance", GroupInstanceId="i2")
    group.describe("describe")
    group.remove("remove-fenced", old.id, "i1")
    group.remove("remove-unknown", "", "i2")
    group.remove("remove", "", "i1")
    group.describe("removed")


def consumer_group(s: Session) -> None:
    topic, group = s.create_topic("t", [[1]] * 4), Group(s, "g")
    a, b = Consumer(group, "a", topic), Consumer(group, "b", topic)
    invalid: dict[str, Struct] = {
        "no-timeout": {"RebalanceTimeoutMs": -1},
        "no-topics": {"SubscribedTopicNames": None},
        "no-partitions": {"TopicPartitions": None},
        "empty-instance": {"InstanceId": ""},
        "owns-partitions": {"TopicPartitions": [{"TopicId": topic.id, "Partitions": [0]}]},
        "empty-rack": {"RackId": ""},
        "unknown-assignor": {"ServerAssignor": "x"},
        "epoch=-3": {"MemberEpoch": -3},
        "static-leave": {"MemberEpoch": -2},
        "no-member-id": {"MemberId": "", "MemberEpoch": 1},
        "invalid-pattern": {"SubscribedTopicRegex": "(", "version": 1},
    }
    for label, fields in invalid.items():
        a.join(label, **fields)
    group.describe_consumers("no-group-yet")
    a.join("join", RackId="r")
    a.heartbeat("heartbeat")
    a.acknowledge("acknowledge")
    group.describe_consumers("stable", IncludeAuthorizedOperations=True)
    group.describe("describe-as-classic")
    group.listed("list")
    for change in (0, -1, 1):
        a.commit(f"commit{change:+}", change)
        group.offsets(f"offsets{change:+}", topic, MemberId="a", MemberEpoch=a.epoch + change)
    group.offsets("offsets-unknown-member", topic, MemberId="x", MemberEpoch=1)
    group.commit("commit-from-outside", topic)
    group.delete_offsets("delete-subscribed-offsets", topic)
    group.delete("delete-in-use")
    b.heartbeat("unknown-member", MemberEpoch=1)
    b.join("second-joins")
    a.heartbeat("must-revoke")
    group.describe_consumers("reconciling")
    b.heartbeat("still-waits")
    a.acknowledge("revoked")
    b.heartbeat("gets-partitions")
    a.heartbeat("previous-epoch", MemberEpoch=1, TopicPartitions=a.assigned)
    a.heartbeat("future-epoch", MemberEpoch=9)
    b.heartbeat("leaves", MemberEpoch=-1)
    a.acknowledge("gets-all")
    b.join("returns")
    a.heartbeat("must-revoke-again")
    b.heartbeat("leaves-again", MemberEpoch=-1)
    a.acknowledge("own-partitions-back")
    grow(s, "grow", topic.name, 5, [[1]])
    s.await_metadata()
    a.acknowledge("new-partition")
    s.delete_topic(topic)
    group.describe_consumers("topic-deleted")
    a.heartbeat("loses-topic")
    a.acknowledge("has-nothing")
    group.remove("removed-by-admin", "a")
    group.describe_consumers("after-removal")
    group.delete("delete")


def static_consumers(s: Session) -> None:
    topic, group = s.create_topic("t", [[1]] * 2), Group(s, "g")
    old, new = Consumer(group, "old", topic, "i1"), Consumer(group, "new", topic, "i1")
    old.join("join")
    new.join("instance-in-use")
    new.heartbeat("fenced", MemberEpoch=1)
    new.heartbeat("unknown-instance", MemberEpoch=1, InstanceId="i2")
    old.heartbeat("leaves-for-now", MemberEpoch=-2)
    group.describe_consumers("away")
    new.join("replaces")
    group.describe_consumers("replaced")
    group.remove("remove-fenced", "old", "i1")
    group.remove("remove-unknown", "", "i2")
    new.heartbeat("closes", MemberEpoch=-2)
    group.remove("remove", "", "i1")
    group.describe_consumers("removed")
    Member(group, "classic", topic).join("classic-takes-over")


SCRIPTS = [
    coordinators,
    committed_offsets,
    classic_group,
    static_members,
    consumer_group,
    static_consumers,
]
