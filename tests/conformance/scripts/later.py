"""What has changed since Kafka 4.1. The scripts run on every release, so both sides of a change are
compared."""

from __future__ import annotations

import time

from .groups import Consumer, Group, Member
from rig.session import Session, Topic

INTERVAL_MS = 2000


def partition_epochs(s: Session) -> None:
    """KIP-1251: which partitions a member can commit with an older epoch."""
    topic, group = s.create_topic("t", [[1]] * 4), Group(s, "g")
    a, b = Consumer(group, "a", topic, "i1"), Consumer(group, "b", topic, "i2")

    def commit_all(label: str, member: Consumer) -> None:
        for age in range(min(member.epoch + 1, 4)):
            for partitions in ([0], [3], [0, 3]):
                group.commit(
                    f"{label}-age={age}-{'+'.join(map(str, partitions))}",
                    topic,
                    partitions=partitions,
                    version=s.latest("OffsetCommit"),
                    MemberId=member.name,
                    GenerationIdOrMemberEpoch=member.epoch - age,
                )

    a.join("join")
    b.join("second-joins")
    a.heartbeat("must-revoke")
    commit_all("revoking", a)
    a.acknowledge("revoked")
    commit_all("kept", a)
    b.heartbeat("gets-partitions")
    commit_all("new-owner", b)
    b.heartbeat("leaves", MemberEpoch=-1)
    a.acknowledge("gets-all")
    commit_all("regained", a)
    a.heartbeat("leaves-for-now", MemberEpoch=-2)
    successor = Consumer(group, "c", topic, "i1")
    successor.join("replaces")
    commit_all("successor", successor)


def rejoining(s: Session) -> None:
    """KAFKA-19233, KAFKA-20434 and KAFKA-20442."""
    topic, group = s.create_topic("t", [[1]] * 2), Group(s, "g")
    a, b = Consumer(group, "a", topic), Consumer(group, "b", topic)
    a.join("join")
    b.join("second-joins")
    a.heartbeat("must-revoke")
    a.acknowledge("revoked")
    a.join("rejoins")
    b.heartbeat("second-leaves", MemberEpoch=-1)
    a.acknowledge("gets-all")
    a.heartbeat("other-assignor", ServerAssignor="uniform")
    a.heartbeat("last-leaves", MemberEpoch=-1)
    group.describe_consumers("empty")


def identities(s: Session) -> None:
    """Offsets of topic IDs, and KIP-1242."""
    topic, group = s.create_topic("t"), Group(s, "g")
    group.commit("commit", topic)
    group.commit("commit-other-id", Topic(topic.name))
    group.offsets("fetch-other-id", Topic(topic.name))
    if s.latest("ApiVersions") < 5:
        return
    cluster = s.ask("Metadata")["ClusterId"]
    defaults = {field.name: field.default for field in s.apis["ApiVersions"].response}
    for label, (cluster_id, node) in {
        "right": (cluster, 1),
        "other-node": (cluster, 2),
        "other-cluster": ("x", 1),
        "no-node": (cluster, -1),
        "no-cluster": (None, 1),
    }.items():
        s.check(
            label,
            "ApiVersions",
            keep=lambda response: {**defaults, "ErrorCode": response["ErrorCode"]},
            ClientSoftwareName="test",
            ClientSoftwareVersion="1",
            ClusterId=cluster_id,
            NodeId=node,
        )


def assignment_interval(s: Session) -> None:
    """KIP-1263 and KAFKA-19431, on brokers that wait INTERVAL_MS between assignments."""
    topic, other, group = s.create_topic("t", [[1]] * 4), s.create_topic("u"), Group(s, "g")
    a, b = Consumer(group, "a", topic, "i1"), Consumer(group, "b", topic, "i2")
    classic = Member(group, "classic", other)
    classic.id = "classic"
    a.join("join")
    b.join("second-joins")
    a.heartbeat("keeps-all")
    classic.join("classic-joins")
    classic.sync("classic-syncs")
    classic.heartbeat("classic-waits")
    group.describe_consumers("assigning")
    time.sleep(INTERVAL_MS / 1000 + 0.2)
    a.heartbeat("must-revoke")
    classic.heartbeat("classic-must-rejoin")
    a.acknowledge("revoked")
    b.heartbeat("gets-partitions")
    b.heartbeat("unsubscribes", SubscribedTopicNames=[other.name])
    b.acknowledge("has-nothing")
    a.heartbeat("still-waits")
    group.describe_consumers("outdated")


SCRIPTS = [partition_epochs, rejoining, identities]
