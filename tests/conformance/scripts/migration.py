"""Groups with members that change between the classic protocol and KIP-848."""

from __future__ import annotations

import re
import struct
from collections.abc import Sequence
from typing import Any

from .groups import MEMBER_ID_REQUIRED, Consumer, Group, Member
from rig.clusters import wait_until
from rig.session import Session, Topic
from rig.wire import Struct

NO_USER_DATA = struct.pack(">i", -1)


def encode_name(topic: Topic) -> bytes:
    return struct.pack(">ih", 1, len(topic.name)) + topic.name.encode()


def encode_partitions(topic: Topic, partitions: Sequence[int]) -> bytes:
    return encode_name(topic) + struct.pack(
        f">{len(partitions) + 1}i", len(partitions), *partitions
    )


def without_generated_ids(value: Any) -> Any:
    """A KIP-848 group gives a classic member a random ID of 22 characters."""
    if isinstance(value, dict):
        return {key: without_generated_ids(item) for key, item in value.items()}
    if isinstance(value, list):
        return [without_generated_ids(item) for item in value]
    return "<member>" if isinstance(value, str) and re.fullmatch(r"[\w-]{22}", value) else value


def hide_ids(response: Struct) -> Struct:
    return dict(without_generated_ids(response))


class Classic(Member):
    """A classic member that sends real subscriptions and assignments."""

    def __init__(self, group: Group, name: str, topic: Topic, instance: str | None = None) -> None:
        super().__init__(group, name, topic, instance)
        self.topic = topic

    def rejoin(self, label: str, owned: Sequence[int] = (), **more: Any) -> None:
        """Joins a KIP-848 group, which responds without waiting for other members."""
        self.subscription = (
            struct.pack(">h", 1)
            + encode_name(self.topic)
            + NO_USER_DATA
            + encode_partitions(self.topic, owned)
        )
        body = {
            "SessionTimeoutMs": 60000,
            "RebalanceTimeoutMs": 60000,
            "ProtocolType": "consumer",
            "Protocols": [{"Name": "range", "Metadata": self.subscription}],
            **more,
        }
        response = self.group.s.finish(label, self.begin("JoinGroup", **body), hide_ids)
        if response["ErrorCode"] == MEMBER_ID_REQUIRED:
            self.id = response["MemberId"]
            response = self.group.s.finish(
                f"{label}-again", self.begin("JoinGroup", **body), hide_ids
            )
        if not response["ErrorCode"]:
            self.id, self.generation = response["MemberId"], response["GenerationId"]

    def take(self, label: str, partitions: Sequence[int]) -> None:
        """As the leader of a classic group, assigns these partitions to itself."""
        assignment = struct.pack(">h", 0) + encode_partitions(self.topic, partitions) + NO_USER_DATA
        self.sync(label, Assignments=[{"MemberId": self.id, "Assignment": assignment}])


def show(group: Group, label: str) -> None:
    group.describe(f"{label}-as-classic", keep=hide_ids)
    group.describe_consumers(label, keep=hide_ids)
    group.listed(f"{label}-listed")


def migration_both_ways(s: Session) -> None:
    topic, group = s.create_topic("t", [[1]] * 4), Group(s, "g")
    old, new = Classic(group, "a", topic), Consumer(group, "zz", topic)
    old.join("join")
    old.take("assign", [0, 1, 2, 3])
    old.commit("commit", topic)
    new.heartbeat("no-upgrade-without-join", MemberEpoch=1)
    new.join("upgrade")
    show(group, "upgraded")
    group.offsets("offsets-stay", topic)
    old.heartbeat("must-rejoin")
    old.sync("sync-too-late")
    old.commit("commit-in-old-generation", topic)
    old.commit("commit-in-wrong-generation", topic, GenerationIdOrMemberEpoch=7)
    group.offsets("offsets-in-wrong-generation", topic, MemberId=old.id, MemberEpoch=7)
    old.heartbeat("wrong-generation", GenerationId=7)
    old.heartbeat("unknown-member", MemberId="x")
    old.heartbeat("not-a-classic-member", MemberId="zz", GenerationId=new.epoch)
    old.rejoin("still-owns-all", [0, 1, 2, 3])
    old.sync("learns-what-stays")
    old.heartbeat("must-revoke")
    show(group, "reconciling")
    new.heartbeat("waits")
    old.rejoin("revoked", [0, 1])
    old.sync("wrong-protocol-name", ProtocolName="sticky")
    old.sync("wrong-protocol-type", ProtocolType="connect")
    old.sync("sync-in-wrong-generation", GenerationId=1)
    old.sync("sync")
    old.heartbeat("stable")
    new.heartbeat("gets-partitions")
    show(group, "mixed")
    new.heartbeat("downgrade", MemberEpoch=-1)
    show(group, "downgraded")
    new.heartbeat("gone", MemberEpoch=2)
    old.heartbeat("rebalance-after-downgrade")
    old.join("join-classic")
    old.take("assign-again", [0, 1, 2, 3])
    new.join("upgrade-again")
    group.remove("downgrade-by-admin", "zz")
    show(group, "downgraded-again")


def migration_classic_joins(s: Session) -> None:
    topic, group = s.create_topic("t", [[1]] * 4), Group(s, "g")
    # The range assignor puts static members first, so the random ID does not matter.
    first, late = Consumer(group, "first", topic, "i1"), Classic(group, "late", topic)
    first.join("create")
    late.rejoin("wrong-protocol-type", ProtocolType="connect")
    late.rejoin("no-protocols", Protocols=[])
    late.rejoin("malformed", MemberId="m", Protocols=[{"Name": "range", "Metadata": b"\0"}])
    late.rejoin("join")
    late.sync("nothing-yet")
    late.heartbeat("waits")
    other = Classic(group, "other", topic)
    other.rejoin("no-common-protocol", Protocols=[{"Name": "x", "Metadata": late.subscription}])
    first.heartbeat("must-revoke")
    first.acknowledge("revoked")
    late.heartbeat("partitions-are-free")
    late.rejoin("rejoin")
    late.sync("gets-partitions")
    late.commit("commit", topic)
    show(group, "mixed")
    first.heartbeat("leaves-for-now", MemberEpoch=-2)
    show(group, "no-downgrade")
    leave = {"GroupId": group.id, "MemberId": late.id, "Members": [{"MemberId": late.id}]}
    group.check("leave", "LeaveGroup", keep=hide_ids, **leave)
    late.heartbeat("has-left")
    show(group, "consumers-only")


def migration_static(s: Session) -> None:
    topic, group = s.create_topic("t", [[1]] * 2), Group(s, "g")
    old, new = Classic(group, "old", topic, "i1"), Consumer(group, "new", topic, "i1")
    old.join("join")
    old.take("assign", [0, 1])
    new.join("replaces-classic")
    show(group, "upgraded")
    old.heartbeat("fenced")
    old.rejoin("fenced-join")
    old.rejoin("unknown-instance", GroupInstanceId="i2")
    back = Classic(group, "back", topic, "i1")
    back.rejoin("replaces-consumer")
    show(group, "downgraded")
    back.sync("keeps-partitions")
    back.heartbeat("no-rebalance")
    new.join("upgrade-again")
    Classic(group, "other", s.create_topic("u"), "i1").rejoin("replaces-with-other-topic")
    show(group, "rebalancing")


def migration_rejected(s: Session) -> None:
    topic = s.create_topic("t")
    valid = struct.pack(">h", 0) + encode_partitions(topic, [0])
    assignments = {
        "connect": valid + NO_USER_DATA,
        "user-data": valid + struct.pack(">i", 1) + b"x",
        "truncated": b"\0\0\0",
        "too-many-topics": b"\0\0\x7f\0\0\0",
    }
    for kind, assignment in assignments.items():
        group, protocol_type = Group(s, kind), "connect" if kind == "connect" else "consumer"
        member = Classic(group, kind, topic)
        member.join(f"{kind}-join", ProtocolType=protocol_type)
        member.sync(
            f"{kind}-assign",
            ProtocolType=protocol_type,
            Assignments=[{"MemberId": member.id, "Assignment": assignment}],
        )
        Consumer(group, "new", topic).join(f"{kind}-upgrade")
        member.heartbeat(f"{kind}-still-classic")


def migration_in_rebalance(s: Session) -> None:
    topic, group = s.create_topic("t", [[1]] * 3), Group(s, "g")
    a, b, c = (Classic(group, name, topic) for name in "abc")
    a.join("join", ["range", "sticky"])
    a.take("assign", [0, 1, 2])
    waiting = c.begin_join("other-protocol", ["sticky"])
    group.await_rebalance()
    Consumer(group, "zz", topic).join("member-lacks-protocol")
    c.id = s.finish("interrupted-anyway", waiting)["MemberId"]
    group.remove("remove", c.id)
    waiting = b.begin_join("second")
    wait_until("the second member waits", lambda: len(members_of(group)) == 2)
    Consumer(group, "zz", topic).join("upgrade")
    b.id = s.finish("interrupted", waiting)["MemberId"]
    show(group, "upgraded")
    b.rejoin("second-rejoins")
    a.rejoin("first-rejoins")
    b.heartbeat("partition-is-free")


def migration_failover(s: Session) -> None:
    """The next coordinator continues a group of both protocols, and a downgraded group."""
    topic = s.create_topic("t", [[1]] * 2)
    # With three partitions of __consumer_offsets, these names have the same coordinator.
    groups = {"mixed": Group(s, "g0"), "downgraded": Group(s, "g3")}
    members = {}
    for name, group in groups.items():
        old, new = members[name] = Classic(group, name, topic), Consumer(group, "zz", topic)
        old.join(f"{name}-join")
        old.take(f"{name}-assign", [0, 1])
        new.join(f"{name}-upgrade")
        old.rejoin(f"{name}-rejoin")
        old.sync(f"{name}-sync")
        new.heartbeat(f"{name}-gets-partition")
    members["downgraded"][1].heartbeat("downgrade", MemberEpoch=-1)
    stopped = groups["mixed"].coordinator
    s.disconnect()
    s.cluster.stop_broker(stopped)
    s.cluster.start_broker(stopped)

    def has_recovered(broker: int) -> bool:
        found = s.ask("Metadata", broker, Topics=[{"Name": "__consumer_offsets"}])["Topics"][0]
        return {len(partition["IsrNodes"]) for partition in found["Partitions"]} == {3}

    wait_until("the broker is in sync", lambda: all(map(has_recovered, s.brokers)), 60)
    for name, group in groups.items():
        group.coordinator = s.coordinator(group.id)
        show(group, name)
        # The rebalance after a downgrade is not stored, so one partition stays unassigned.
        members[name][0].heartbeat(f"{name}-classic-heartbeat")
        members[name][1].heartbeat(f"{name}-consumer-heartbeat", MemberEpoch=2)


def members_of(group: Group) -> list[Struct]:
    return list(group.describe(None)["Groups"][0]["Members"])


SCRIPTS = [
    migration_both_ways,
    migration_classic_joins,
    migration_static,
    migration_rejected,
    migration_in_rebalance,
]
