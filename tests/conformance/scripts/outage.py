"""Broker 2 shuts down, returns, and shuts down again."""

from __future__ import annotations

from .admin import BROKER, SET, change, create, describe_partitions, elect, metadata
from .records import end_of_epoch, fetch, fetch_body, list_offsets, produce
from rig.batches import batch
from rig.clusters import accepts_connections, wait_until
from rig.session import Case, Session, Topic, new_topic


def await_isr(s: Session, topic: Topic, size: int) -> None:
    wait_until(
        f"the ISR of {topic.name} has {size} replicas",
        lambda: (
            size
            == len(
                describe_partitions(s, None, topic.name)["Topics"][0]["Partitions"][0]["IsrNodes"]
            )
        ),
    )
    s.await_metadata()


def stop_broker_2(s: Session, everywhere: Topic) -> None:
    s.disconnect()
    s.cluster.stop_broker(2)
    s.brokers.remove(2)
    await_isr(s, everywhere, 2)


def outage(s: Session) -> None:
    moved = s.create_topic("moved", [[2, 1, 3]])
    strict = s.create_topic("strict", [[1, 2]], {"min.insync.replicas": "2"})
    own = s.create_topic("own", [[2]], {"min.insync.replicas": "1"})
    plain = s.create_topic("plain", [[2]])
    names = [topic.name for topic in (moved, strict, own, plain)]
    produce(s, None, moved, batch(), to=2)
    stop_broker_2(s, moved)
    s.note("connect", Case("TCP", 0, accepts_connections(s.cluster.ports[2])))
    describe_partitions(s, "partitions", *names)
    for version in (0, 1, 5, s.latest("Metadata")):
        metadata(s, f"metadata-{version}", *names, version=version)
    for fenced in (False, True):
        s.check(f"cluster-fenced={fenced}", "DescribeCluster", IncludeFencedBrokers=fenced)
    for acks in (-1, 1):
        produce(s, f"below-min-isr-acks={acks}", strict, batch(), acks=acks)
    fetch(s, "below-min-isr-read", strict)
    list_offsets(s, "below-min-isr-end", strict, -1)
    produce(s, "no-leader", own, batch())
    produce(s, "new-leader", moved, batch())
    fetch(s, "two-epochs", moved)
    s.check("old-epoch", "Fetch", **fetch_body(moved, CurrentLeaderEpoch=0))
    s.check("diverged", "Fetch", **fetch_body(moved, 2, LastFetchedEpoch=0))
    for epoch in (0, 1):
        end_of_epoch(s, f"end-of-epoch={epoch}", moved, epoch)
    for kind in (0, 1):
        elect(s, f"elect-{kind}-moved", moved.name, [0], kind)
        elect(s, f"elect-{kind}-no-leader", own.name, [0], kind)
    create(s, "create-on-stopped", new_topic(s.name("x"), [[2]]))
    create(
        s,
        "create-three-replicas",
        {"Name": s.name("y"), "NumPartitions": 1, "ReplicationFactor": 3},
    )
    s.cluster.start_broker(2)
    s.brokers.append(2)
    await_isr(s, own, 1)
    await_isr(s, moved, 3)
    await_isr(s, strict, 2)
    describe_partitions(s, "returned", *names)
    elect(s, "elect-preferred", moved.name, [0])
    s.await_metadata()
    describe_partitions(s, "elected", *names)
    stop_broker_2(s, moved)
    # Setting this for all brokers clears every ELR, even if the value stays the same. It comes
    # last, because a Kafka 4.1.2 broker that replays it at startup fails in TopicDelta.replay.
    change(s, "set-min-isr", "", ("min.insync.replicas", SET, "1"), kind=BROKER)
    s.await_metadata()
    describe_partitions(s, "elr-cleared", *names)
