"""Transactions. The lowest versions use the old protocol, and the highest transaction version 2."""

from __future__ import annotations

from typing import Any

from .groups import Group
from .records import fetch, list_offsets, produce
from rig.batches import batch
from rig.clusters import wait_until
from rig.session import Session, Topic
from rig.wire import Struct

TRANSACTIONAL = 16
READ_COMMITTED = {"IsolationLevel": 1}
CONCURRENT_TRANSACTIONS = 51
LAST_CLIENT_VERSION = 3  # of AddPartitionsToTxn


class Producer:
    def __init__(self, s: Session, suffix: str) -> None:
        self.s, self.name = s, s.name(suffix)
        self.id = self.epoch = -1
        self.sequences: dict[tuple[str, int], int] = {}
        self.bumps = s.version("EndTxn") >= 5
        self.coordinator = self.find_coordinator()

    def find_coordinator(self) -> int:
        def find() -> int:
            found = self.s.ask("FindCoordinator", KeyType=1, CoordinatorKeys=[self.name])
            return int(found["Coordinators"][0]["NodeId"])

        def is_ready() -> bool:
            if (broker := find()) not in self.s.brokers:
                return False
            known = self.s.ask("DescribeTransactions", broker, TransactionalIds=[self.name])
            return known["TransactionStates"][0]["ErrorCode"] in (0, 105)

        wait_until(f"{self.name} has a coordinator", is_ready)
        return find()

    def identity(self, **more: Any) -> Struct:
        own = {"TransactionalId": self.name, "ProducerId": self.id, "ProducerEpoch": self.epoch}
        return own | more

    def adopt(self, response: Struct) -> None:
        if not response["ErrorCode"] and response["ProducerId"] >= 0:
            self.id, self.epoch = response["ProducerId"], response["ProducerEpoch"]
            self.sequences.clear()

    def init(self, label: str | None, timeout: int = 60000, **more: Any) -> Struct:
        body = {"TransactionalId": self.name, "TransactionTimeoutMs": timeout, **more}
        response = self.s.check(label, "InitProducerId", self.coordinator, **body)
        self.adopt(response)
        return response

    def start(self, timeout: int = 60000) -> Producer:
        wait_until("there is a producer ID", lambda: not self.init(None, timeout)["ErrorCode"])
        return self

    def add(self, label: str | None, topic: Topic, *partitions: int, **more: Any) -> None:
        topics = [{"Name": topic.name, "Partitions": list(partitions)}]
        body = {f"V3AndBelow{key}": value for key, value in self.identity(Topics=topics).items()}
        version = min(self.s.version("AddPartitionsToTxn"), LAST_CLIENT_VERSION)
        self.s.check(label, "AddPartitionsToTxn", self.coordinator, version, **body | more)

    def write(
        self, label: str, topic: Topic, partition: int = 0, epoch: int | None = None, to: int = 1
    ) -> None:
        """Sends one record, without adding its partition first."""
        sequence = self.sequences.get((topic.name, partition), 0)
        producer = (self.id, self.epoch if epoch is None else epoch, sequence)
        records = batch(attributes=TRANSACTIONAL, producer=producer)
        response = produce(
            self.s, label, topic, records, partition, TransactionalId=self.name, to=to
        )
        if not response["Responses"][0]["PartitionResponses"][0]["ErrorCode"]:
            self.sequences[topic.name, partition] = sequence + 1

    def send(self, label: str, topic: Topic, partition: int = 0, to: int = 1) -> None:
        if not self.bumps:
            self.add(f"{label}-add", topic, partition)
        self.write(label, topic, partition, to=to)

    def commit_offset(self, label: str, group: Group, topic: Topic, at: int, **more: Any) -> int:
        """Returns the error code."""
        asked = [{"PartitionIndex": 0, "CommittedOffset": at}]
        named = {"TopicId": topic.id} if self.s.version("TxnOffsetCommit") >= 6 else {}
        topics = [{"Name": topic.name, "Partitions": asked, **named}]
        body = self.identity(GroupId=group.id, Topics=topics, **more)
        response = group.check(label, "TxnOffsetCommit", **body)
        return int(response["Topics"][0]["Partitions"][0]["ErrorCode"])

    def add_offsets(self, label: str, group: Group, **more: Any) -> None:
        body = self.identity(GroupId=group.id, **more)
        self.s.check(label, "AddOffsetsToTxn", self.coordinator, **body)

    def end(self, label: str, commit: bool, **more: Any) -> None:
        body = self.identity(Committed=commit, **more)
        self.adopt(self.s.check(label, "EndTxn", self.coordinator, **body))
        self.await_state("Empty", "Ongoing", "CompleteCommit", "CompleteAbort")

    def describe(self, label: str | None) -> Struct:
        body = {"TransactionalIds": [self.name]}
        states = self.s.check(label, "DescribeTransactions", self.coordinator, **body)
        return dict(states["TransactionStates"][0])

    def await_state(self, *states: str) -> None:
        wait_until(
            f"{self.name} is in one of {states}",
            lambda: self.describe(None)["TransactionState"] in (*states, ""),
        )


def read(s: Session, label: str, topic: Topic, to: int = 1) -> None:
    fetch(s, f"{label}-uncommitted", topic, to=to)
    fetch(s, f"{label}-committed", topic, to=to, **READ_COMMITTED)
    list_offsets(s, f"{label}-stable-offset", topic, -1, to=to, **READ_COMMITTED)


def describe_producers(s: Session, label: str, topic: Topic, *partitions: int) -> None:
    s.check(
        label,
        "DescribeProducers",
        Topics=[{"Name": topic.name, "PartitionIndexes": list(partitions)}],
    )


def txn_commit_and_abort(s: Session) -> None:
    topic = s.create_topic("t", [[1, 3], [1, 2], [2, 3]])
    producer = Producer(s, "id").start()
    producer.describe("empty")
    producer.send("first", topic)
    producer.send("other-partition", topic, 1)
    produce(s, "behind-it", topic, batch())
    producer.describe("ongoing")
    describe_producers(s, "producers", topic, 0, 2, 3)
    read(s, "open", topic)
    before = producer.epoch
    producer.end("commit", True)
    producer.describe("committed")
    read(s, "committed", topic)
    producer.end("commit-again", True, ProducerEpoch=before)
    producer.end("abort-after-commit", False, ProducerEpoch=before)
    producer.send("second", topic)
    producer.write("third", topic)
    before = producer.epoch
    producer.end("abort", False)
    producer.end("abort-again", False, ProducerEpoch=before)
    producer.end("commit-after-abort", True, ProducerEpoch=before)
    producer.write("late", topic, epoch=before)
    producer.describe("aborted")
    read(s, "aborted", topic)
    fetch(s, "from-the-middle", topic, 4, **READ_COMMITTED)
    describe_producers(s, "producers-after", topic, 0, 1)


def txn_invalid_requests(s: Session) -> None:
    topic = s.create_topic("t", [[1, 2, 3]])
    producer = Producer(s, "id")
    producer.describe("unknown")
    producer.end("end-unknown", True, ProducerId=7, ProducerEpoch=0)
    producer.start()
    for timeout in (0, -1, 900001):
        producer.init(f"timeout={timeout}", timeout)
    elsewhere = next(broker for broker in s.brokers if broker != producer.coordinator)
    s.check("end-elsewhere", "EndTxn", elsewhere, **producer.identity())
    own = [producer.name]
    s.check("describe-elsewhere", "DescribeTransactions", elsewhere, TransactionalIds=own)
    s.check("describe-empty-id", "DescribeTransactions", TransactionalIds=[""])
    producer.end("commit-nothing", True)
    producer.end("abort-nothing", False)
    producer.end("other-producer", True, ProducerId=producer.id + 100000)
    producer.end("later-epoch", True, ProducerEpoch=producer.epoch + 5)
    producer.add("add-unknown-partition", topic, 0, 1)
    producer.add("add-unknown-topic", Topic(s.name("none")), 0)
    producer.add("add-later-epoch", topic, 0, V3AndBelowProducerEpoch=producer.epoch + 5)
    producer.add("add-empty-id", topic, 0, V3AndBelowTransactionalId="")
    for verify in (True, False):
        topics = [{"Name": topic.name, "Partitions": [0]}]
        asked = producer.identity(VerifyOnly=verify, Topics=topics)
        version = s.latest("AddPartitionsToTxn")
        s.check(
            f"as-broker-verify={verify}",
            "AddPartitionsToTxn",
            producer.coordinator,
            version,
            Transactions=[asked],
        )
    producer.write("after-add", topic)
    produce(s, "plain-in-transaction", topic, batch(producer=(producer.id, producer.epoch, 1)))
    producer.end("abort", False)
    producer.write("not-added", topic)
    producer.end("clean-up", False)
    read(s, "end", topic)


def txn_fencing(s: Session) -> None:
    topic = s.create_topic("t", [[1, 2, 3]])
    old = Producer(s, "id").start()
    old.send("old", topic)
    new = Producer(s, "id")
    if new.init("while-open")["ErrorCode"] == CONCURRENT_TRANSACTIONS:
        new.await_state("CompleteAbort")
    new.init("again")
    old.write("zombie-write", topic)
    old.add("zombie-add", topic, 0)
    old.end("zombie-commit", True)
    old.init("zombie-init", ProducerId=old.id, ProducerEpoch=old.epoch)
    new = Producer(s, "id").start()
    before = new.epoch
    new.init("bump", ProducerId=new.id, ProducerEpoch=before)
    new.init("bump-again", ProducerId=new.id, ProducerEpoch=before)
    new.send("new", topic)
    new.end("commit", True)
    read(s, "end", topic)


def txn_timeout(s: Session) -> None:
    topic = s.create_topic("t", [[1, 2, 3]])
    producer = Producer(s, "id").start(timeout=3000)
    producer.send("first", topic)
    producer.await_state("CompleteAbort")
    producer.describe("timed-out")
    producer.write("write", topic)
    producer.end("commit", True)
    producer.init("init", ProducerId=producer.id, ProducerEpoch=producer.epoch)
    read(s, "end", topic)


def txn_offsets(s: Session) -> None:
    topic = s.create_topic("t", [[1, 2, 3]])
    group, producer = Group(s, "g"), Producer(s, "id").start()

    def committed(label: str) -> None:
        asked = [{"Name": topic.name, "TopicId": topic.id, "PartitionIndexes": [0]}]
        for stable in (False, True):
            s.check(
                f"{label}-stable={stable}",
                "OffsetFetch",
                group.coordinator,
                s.latest("OffsetFetch"),
                Groups=[{"GroupId": group.id, "Topics": asked}],
                RequireStable=stable,
            )

    generation = "GenerationIdOrMemberEpoch" if s.latest("TxnOffsetCommit") >= 6 else "GenerationId"
    producer.commit_offset("not-added", group, topic, 1)
    producer.add_offsets("add-later-epoch", group, ProducerEpoch=producer.epoch + 5)
    for name, offset, commit in (("first", 5, True), ("second", 9, False)):
        producer.add_offsets(f"{name}-add", group)
        producer.commit_offset(name, group, topic, offset)
        producer.commit_offset(f"{name}-unknown-topic", group, Topic(s.name("none")), offset)
        stranger = {generation: 3, "MemberId": "m"}
        producer.commit_offset(f"{name}-stranger", group, topic, offset, **stranger)
        committed(f"{name}-pending")
        producer.end(f"{name}-end", commit)
        committed(f"{name}-ended")


def txn_listing(s: Session) -> None:
    topic = s.create_topic("t", [[1, 2, 3]])
    producer = Producer(s, "id").start()
    producer.send("first", topic)

    def own(response: Struct) -> Struct:
        states = response["TransactionStates"]
        return response | {
            "TransactionStates": [one for one in states if one["TransactionalId"] == producer.name]
        }

    filters: dict[str, Struct] = {
        "all": {},
        "ongoing": {"StateFilters": ["Ongoing", "Nonsense"]},
        "empty": {"StateFilters": ["Empty"]},
        "producer": {"ProducerIdFilters": [producer.id]},
        "other-producer": {"ProducerIdFilters": [producer.id + 100000]},
        "long": {"DurationFilter": 3600000},
        "pattern": {"TransactionalIdPattern": "txn-listing-.*"},
        "partial-pattern": {"TransactionalIdPattern": "listing"},
        "invalid-pattern": {"TransactionalIdPattern": "("},
    }
    for label, body in filters.items():
        s.check(label, "ListTransactions", producer.coordinator, keep=own, **body)
    producer.end("commit", True)


def txn_abort_by_hand(s: Session) -> None:
    """What kafka-transactions.sh does to a hanging transaction (KIP-664)."""
    topic = s.create_topic("t", [[1, 3], [2, 3]])
    producer = Producer(s, "id").start().start()
    producer.send("first", topic)

    def abort(label: str, epoch: int, *partitions: int) -> None:
        topics = [{"Name": topic.name, "PartitionIndexes": list(partitions)}]
        marker = {"ProducerId": producer.id, "ProducerEpoch": epoch, "Topics": topics}
        s.check(label, "WriteTxnMarkers", Markers=[marker])

    abort("old-epoch", producer.epoch - 1, 0)
    abort("elsewhere", producer.epoch, 1, 2)
    abort("abort", producer.epoch, 0)
    read(s, "aborted", topic)
    producer.end("clean-up", False)


def txn_failover(s: Session) -> None:
    """The coordinator stops with a transaction open, and its successor commits it."""
    topic = s.create_topic("t", [[1, 3]])
    found: list[Producer] = []

    def has_coordinator_to_stop() -> bool:
        """Broker 2 leads nothing if another script has just restarted it."""
        partitions = [{"Topic": "__transaction_state", "Partitions": list(range(50))}]
        s.ask("ElectLeaders", ElectionType=0, TopicPartitions=partitions)
        candidates = (Producer(s, f"id-{number}") for number in range(20))
        found.extend(one for one in candidates if one.coordinator == 2)
        return bool(found)

    wait_until("broker 2 coordinates transactions", has_coordinator_to_stop, 120)
    producer = found[0].start()
    producer.send("before", topic)
    s.disconnect()
    s.cluster.stop_broker(2)
    s.brokers.remove(2)
    producer.coordinator = producer.find_coordinator()
    read(s, "open", topic)
    producer.write("after", topic)
    producer.end("commit", True)
    read(s, "committed", topic)
    s.cluster.start_broker(2)
    s.brokers.append(2)
    s.await_metadata()


SCRIPTS = (
    txn_commit_and_abort,
    txn_invalid_requests,
    txn_fencing,
    txn_timeout,
    txn_offsets,
    txn_listing,
    txn_abort_by_hand,
)
