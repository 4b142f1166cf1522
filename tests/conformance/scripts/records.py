"""Writing and reading records."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from .admin import SET, change
from rig.batches import CODECS, FUTURE, PAST, Record, batch
from rig.clusters import wait_until
from rig.session import Session, Topic
from rig.wire import Struct


def produce_body(topic: Topic, *parts: tuple[int, bytes | None], acks: int = -1) -> Struct:
    data = [{"Index": index, "Records": records} for index, records in parts]
    return {
        "Acks": acks,
        "TimeoutMs": 30000,
        "TopicData": [{"Name": topic.name, "TopicId": topic.id, "PartitionData": data}],
    }


def produce(
    s: Session,
    label: str | None,
    topic: Topic,
    records: bytes | None,
    partition: int = 0,
    acks: int = -1,
    **more: Any,
) -> Struct:
    if label is None:
        more["version"] = s.latest("Produce")
    return s.check(label, "Produce", **produce_body(topic, (partition, records), acks=acks), **more)


def fetch_body(
    topic: Topic, offset: int = 0, partitions: Sequence[int] = (0,), **fields: int
) -> Struct:
    asked = [
        {"Partition": index, "FetchOffset": offset, "PartitionMaxBytes": 1 << 20, **fields}
        for index in partitions
    ]
    return {"Topics": [{"Topic": topic.name, "TopicId": topic.id, "Partitions": asked}]}


def fetch(s: Session, label: str | None, topic: Topic, offset: int = 0, **more: Any) -> Struct:
    return s.check(label, "Fetch", **fetch_body(topic, offset), **more)


def list_offsets(
    s: Session,
    label: str | None,
    topic: Topic,
    timestamp: int,
    partitions: Sequence[int] = (0,),
    epoch: int = -1,
    **more: Any,
) -> Struct:
    asked = [
        {"PartitionIndex": index, "Timestamp": timestamp, "CurrentLeaderEpoch": epoch}
        for index in partitions
    ]
    return s.check(
        label,
        "ListOffsets",
        Topics=[{"Name": topic.name, "Partitions": asked}],
        TimeoutMs=30000,
        **{"ReplicaId": -1, **more},
    )


def delete_records(
    s: Session, label: str | None, topic: Topic, offset: int, partition: int = 0, to: int = 1
) -> None:
    asked = [{"PartitionIndex": partition, "Offset": offset}]
    s.check(
        label,
        "DeleteRecords",
        to,
        Topics=[{"Name": topic.name, "Partitions": asked}],
        TimeoutMs=30000,
    )


def end_of_epoch(
    s: Session,
    label: str,
    topic: Topic,
    epoch: int,
    current: int = -1,
    partition: int = 0,
    to: int = 1,
) -> None:
    asked = [{"Partition": partition, "LeaderEpoch": epoch, "CurrentLeaderEpoch": current}]
    s.check(label, "OffsetForLeaderEpoch", to, Topics=[{"Topic": topic.name, "Partitions": asked}])


def produce_routing(s: Session) -> None:
    topic = s.create_topic("t", [[1, 2], [1, 2], [2, 3]])
    for acks in (-1, 1, 2, -2):
        produce(s, f"acks={acks}", topic, batch(), acks=acks)
    produce(s, "at-follower", topic, batch(), to=2)
    produce(s, "at-non-replica", topic, batch(), partition=2)
    produce(s, "unknown-partition", topic, batch(), partition=3)
    produce(s, "negative-partition", topic, batch(), partition=-1)
    produce(s, "unknown-topic", Topic(s.name("none")), batch())
    produce(s, "invalid-topic", Topic("a b"), batch())
    s.check("some-fail", "Produce", **produce_body(topic, *((n, batch()) for n in range(4))))
    s.check(
        "partition-twice",
        "Produce",
        **produce_body(
            topic, (1, batch([Record(value=b"first")])), (1, batch([Record(value=b"second")]))
        ),
    )
    s.check("partition-twice-read", "Fetch", **fetch_body(topic, partitions=[1]))
    s.check("no-partitions", "Produce", **produce_body(topic))
    s.check("no-topics", "Produce", Acks=1)
    for label, partition in (("acks=0", 0), ("acks=0-fails", 2)):
        s.begin("Produce", **produce_body(topic, (partition, batch()), acks=0))
        s.check(label, "DescribeLogDirs")
    s.coordinator(s.name("g"))
    produce(s, "internal-topic", s.find_topic("__consumer_offsets"), batch())


def produce_validation(s: Session) -> None:
    two, good = [Record(), Record()], batch()
    gap = [Record(), Record(offset_delta=5)]
    invalid = {
        "no-bytes": b"",
        "ten-bytes": good[:10],
        "half-a-header": good[:30],
        "cut-short": good[:-3],
        "two-batches": good + good,
        "trailing-bytes": good + b"\0\0\0",
        "tiny-length": good[:8] + (3).to_bytes(4) + good[12:],
        "wrong-crc": good[:-2] + b"x\0",
        "magic-1": batch(magic=1),
        "magic-3": batch(magic=3),
        "base-offset": batch(base_offset=7),
        "no-records": batch([]),
        "count-too-high": batch(two, count=3, last_delta=2),
        "count-too-low": batch(two, count=1, last_delta=0),
        "last-delta": batch(two, last_delta=4),
        "control": batch(attributes=32),
        "append-time": batch(attributes=8),
        "transactional": batch(attributes=16, producer=(7, 0, 0)),
        "unknown-codec": batch(attributes=6),
        "negative-sequence": batch(producer=(7, 0, -1)),
        "too-large": batch([Record(value=bytes(900))]),
        "garbage-records": batch(payload=b"\x7f" * 9),
        "garbage-gzip": batch(codec="gzip", payload=b"not gzip at all"),
        "garbage-lz4": batch(codec="lz4", payload=b"not lz4 at all"),
        "future": batch([Record(), Record(timestamp=FUTURE)]),
        "future-gzip": batch([Record(timestamp=FUTURE), Record()], codec="gzip"),
    }
    topic = s.create_topic("t", config={"max.message.bytes": "500"})
    produce(s, None, topic, batch(two))
    delete_records(s, None, topic, 1)
    for label, records in invalid.items():
        produce(s, label, topic, records)
    produce(s, "no-timestamp", topic, batch([Record(timestamp=-1)]))
    produce(s, "wrong-max-timestamp", topic, batch(two, max_timestamp=5))
    produce(s, "nulls", topic, batch([Record(None, None)]))
    for codec in CODECS:
        produce(s, codec, topic, batch(two, codec=codec))
    fetch(s, "read", topic, 1, version=s.latest("Fetch"))
    produce(s, "offset-gap", s.create_topic("gap"), batch(gap))
    produce(s, "unused-attribute", s.create_topic("bits"), batch(attributes=128))


def topic_settings(s: Session) -> None:
    keyless, future = Record(key=None), Record(timestamp=FUTURE)
    inputs = {
        "plain": [Record()],
        "keyless": [Record(), keyless, Record(), keyless],
        "future": [Record(), future],
        "keyless-and-future": [keyless, future],
        "both-in-one": [Record(None, b"v", FUTURE)],
    }
    for name, config in {
        "compact": {"cleanup.policy": "compact"},
        "append-time": {"message.timestamp.type": "LogAppendTime"},
        "recent": {"message.timestamp.before.max.ms": "60000"},
        "gzip": {"compression.type": "gzip"},
        "plain": {"compression.type": "uncompressed"},
    }.items():
        topic = s.create_topic(name, config=config)
        for label, records in inputs.items():
            for codec in ("none", "lz4"):
                produce(s, f"{name}-{label}-{codec}", topic, batch(records, codec=codec))
        for label in ("idempotent", "duplicate"):
            produce(s, f"{name}-{label}", topic, batch(producer=(5, 0, 0)))
        fetch(s, f"{name}-read", topic)
        list_offsets(s, f"{name}-by-time", topic, PAST)
        delete_records(s, f"{name}-delete-records", topic, -1)


def idempotence(s: Session) -> None:
    wait_until(
        "producer IDs are available",
        lambda: not s.ask("InitProducerId", TransactionalId=None)["ErrorCode"],
    )
    for label, (known, epoch) in {
        "new": (-1, -1),
        "bump": (5, 3),
        "id-only": (5, -1),
        "epoch-only": (-1, 0),
    }.items():
        s.check(
            f"init-{label}",
            "InitProducerId",
            TransactionalId=None,
            ProducerId=known,
            ProducerEpoch=epoch,
        )
    s.check("init-empty-transactional-id", "InitProducerId", TransactionalId="")
    topic = s.create_topic("t", [[1, 2, 3]])
    steps = [
        ("first", 0, 0),
        ("next", 0, 2),
        ("duplicate", 0, 2),
        ("older-duplicate", 0, 0),
        ("gap", 0, 6),
        ("overlap", 0, 3),
        *((f"fill-{n}", 0, n) for n in range(4, 14, 2)),
        ("forgotten-duplicate", 0, 2),
        ("fifth-last", 0, 4),
        ("new-epoch-not-at-0", 1, 14),
        ("new-epoch", 1, 0),
        ("old-epoch", 0, 14),
        ("old-epoch-duplicate", 0, 12),
    ]
    for label, epoch, sequence in steps:
        produce(s, label, topic, batch([Record(), Record()], producer=(9000, epoch, sequence)))
    produce(s, "unknown-producer", topic, batch(producer=(9001, 4, 77)))
    produce(s, "before-wrap", topic, batch(producer=(9002, 0, 2**31 - 1)))
    produce(s, "after-wrap", topic, batch(producer=(9002, 0, 0)))
    fetch(s, "read", topic, 12)
    delete_records(s, "delete-all", topic, -1)
    produce(s, "gap-after-delete", topic, batch(producer=(9000, 1, 9)))
    produce(s, "next-after-delete", topic, batch(producer=(9000, 1, 2)))


def filled_topic(s: Session) -> Topic:
    """Partitions 0 and 1 have three batches of two records; the second has the latest time."""
    topic = s.create_topic("t", [[1, 2], [1, 2], [2, 3], [1, 3]])
    for partition in (0, 1):
        for time in (10, 50, 30):
            records = [Record(timestamp=PAST + time), Record(timestamp=PAST + time + 5)]
            produce(s, None, topic, batch(records), partition)
    # A follower learns the high watermark with a later fetch.
    produce(s, None, topic, batch(), 0)
    wait_until(
        "the follower has the high watermark",
        lambda: (
            s.ask("Fetch", 2, **fetch_body(topic))["Responses"][0]["Partitions"][0]["HighWatermark"]
            == 7
        ),
    )
    return topic


def fetching(s: Session) -> None:
    topic = filled_topic(s)
    for offset in (0, 1, 3, 7, 8, -1):
        fetch(s, f"offset={offset}", topic, offset)
    for size in (0, 1, 79, 85, 100, 158, 200):
        s.check(
            f"partition-max={size}", "Fetch", **fetch_body(topic, 0, [0, 1], PartitionMaxBytes=size)
        )
        s.check(f"max={size}", "Fetch", **fetch_body(topic, 0, [1, 0]), MaxBytes=size)
    for partition in (2, 3, 4, -1):
        s.check(f"partition={partition}", "Fetch", **fetch_body(topic, 0, [partition]))
    s.check("partition-twice", "Fetch", **fetch_body(topic, 6, [0, 0]))
    for epoch in (0, 1, -2):
        s.check(f"leader-epoch={epoch}", "Fetch", **fetch_body(topic, 6, CurrentLeaderEpoch=epoch))
    for epoch, offset in ((0, 6), (0, 9), (1, 6)):
        s.check(
            f"last-epoch={epoch}-at-{offset}",
            "Fetch",
            **fetch_body(topic, offset, LastFetchedEpoch=epoch),
        )
    fetch(s, "unknown-topic", Topic(s.name("none")))
    s.check("no-topics", "Fetch")
    fetch(s, "read-committed", topic, 6, IsolationLevel=1)
    fetch(s, "read-committed-at-end", topic, 7, IsolationLevel=1)
    fetch(s, "read-committed-out-of-range", topic, 9, IsolationLevel=1)
    fetch(s, "rack", topic, 6, RackId="a")
    fetch(s, "other-client", topic, 6, client="other")
    fetch(s, "at-follower", topic, 4, to=2)
    fetch(s, "at-follower-beyond-end", topic, 9, to=2)
    for label, replica, to in (
        ("debugging", -2, 1),
        ("debugging-at-follower", -2, 2),
        ("from-non-replica", 3, 1),
    ):
        fetch(s, label, topic, 4, to=to, ReplicaId=replica, ReplicaState={"ReplicaId": replica})
    fetch(s, "wait-in-vain", topic, 6, MinBytes=5000, MaxWaitMs=30)
    waiting = s.begin("Fetch", client="other", **fetch_body(topic, 7), MinBytes=1, MaxWaitMs=30000)
    produce(s, None, topic, batch())
    s.finish("wait-for-record", waiting)
    produce(s, None, topic, batch(codec="zstd"))
    fetch(s, "zstd", topic, 8)
    delete_records(s, None, topic, 3)
    fetch(s, "below-log-start", topic, 2)
    fetch(s, "at-log-start", topic, 3, MaxBytes=1)


def fetch_sessions(s: Session) -> None:
    topic, version = s.create_topic("t", [[1], [1]]), max(7, s.version("Fetch"))
    session = s.check("open", "Fetch", 1, version, **fetch_body(topic, 0, [0, 1]), SessionEpoch=0)[
        "SessionId"
    ]

    def step(label: str, epoch: int, **body: Any) -> None:
        s.check(label, "Fetch", 1, version, SessionId=session, SessionEpoch=epoch, **body)

    step("nothing-new", 1)
    produce(s, None, topic, batch(), 1)
    step("one-changed", 2)
    step("not-advanced", 3)
    step("advanced", 4, **fetch_body(topic, 1, [1]))
    step("wrong-epoch", 9)
    step("add-unknown", 5, **fetch_body(topic, 0, [7]))
    step(
        "forget",
        6,
        ForgottenTopicsData=[{"Topic": topic.name, "TopicId": topic.id, "Partitions": [0, 7]}],
    )
    s.check(
        "other-kind-of-name",
        "Fetch",
        1,
        12 if version > 12 else 13,
        SessionId=session,
        SessionEpoch=7,
    )
    s.delete_topic(topic)
    step("topic-deleted", 7)
    step("close", -1)
    step("after-close", 8)


def offsets(s: Session) -> None:
    topic = filled_topic(s)
    for timestamp in (0, *range(-6, 0), *(PAST + n for n in (10, 11, 16, 55, 56))):
        list_offsets(s, f"time={timestamp}", topic, timestamp)
        list_offsets(s, f"time={timestamp}-elsewhere", topic, timestamp, [2, 3, 4])
    list_offsets(s, "partition-twice", topic, -1, [0, 0, 1])
    list_offsets(s, "unknown-topic", Topic(s.name("none")), -1)
    list_offsets(s, "read-committed", topic, -1, IsolationLevel=1)
    for timestamp in (-1, -2, PAST):
        list_offsets(s, f"at-follower-{timestamp}", topic, timestamp, to=2)
        list_offsets(s, f"debugging-at-follower-{timestamp}", topic, timestamp, to=2, ReplicaId=-2)
    for epoch in (-2, -1, 0, 1):
        list_offsets(s, f"leader-epoch={epoch}", topic, -1, epoch=epoch)
        end_of_epoch(s, f"end-of-epoch={epoch}", topic, epoch)
        end_of_epoch(s, f"end-with-leader-epoch={epoch}", topic, 0, epoch)
    for partition in (2, 3, 4):
        end_of_epoch(s, f"end-in-partition={partition}", topic, 0, partition=partition)
        delete_records(s, f"delete-in-partition={partition}", topic, 0, partition)
    end_of_epoch(s, "end-at-follower", topic, 0, to=2)
    end_of_epoch(s, "end-in-unknown-topic", Topic(s.name("none")), 0)
    delete_records(s, "delete-at-follower", topic, 1, to=2)
    delete_records(s, "delete-in-unknown-topic", Topic(s.name("none")), 1)
    for offset in (0, 3, 1, 5, 8, -2, -1):
        delete_records(s, f"delete={offset}", topic, offset)
        for timestamp in (-2, -3, PAST):
            list_offsets(s, f"delete={offset}-time={timestamp}", topic, timestamp)
    for label, partitions in (("some", [1, 2, 3, 9]), ("none", [])):
        s.check(
            f"log-dirs-{label}",
            "DescribeLogDirs",
            Topics=[{"Topic": topic.name, "Partitions": partitions}],
        )
    s.check("log-dirs-unknown", "DescribeLogDirs", Topics=[{"Topic": "none", "Partitions": [0]}])


def compaction(s: Session) -> None:
    """Each of five batches with the same key has its own segment."""
    topic = s.create_topic("t", config={"segment.bytes": "1048576"})
    large = batch([Record(value=bytes(530_000))])
    for _ in range(5):
        produce(s, None, topic, large)
    change(s, None, topic.name, ("cleanup.policy", SET, "compact"))

    def log_size() -> int:
        found = s.ask("DescribeLogDirs", Topics=[{"Topic": topic.name, "Partitions": [0]}])
        return int(found["Results"][0]["Topics"][0]["Partitions"][0]["PartitionSize"])

    wait_until("the log is compacted", lambda: log_size() < 3 * len(large))
    for offset in (0, 2, 4):
        fetch(s, f"offset={offset}", topic, offset)
    for timestamp in (-2, PAST):
        list_offsets(s, f"time={timestamp}", topic, timestamp)


SCRIPTS = [
    compaction,
    produce_routing,
    produce_validation,
    topic_settings,
    idempotence,
    fetching,
    fetch_sessions,
    offsets,
]
