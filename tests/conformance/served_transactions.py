"""served_transactions.py BROKERSCOPE JARS: `serve` passes correct transactional applications. They
repeat a failed transaction with the same timestamps, as Kafka Streams and MirrorMaker do, or share
a connection with a consumer, as franz-go does."""

import sys
from collections.abc import Callable
from pathlib import Path

from rig.batches import Record, batch
from rig.clusters import Brokerscope
from rig.session import Script, Session, Topic
from rig.wire import load_apis
from scripts import SETTINGS
from scripts.groups import Group
from scripts.records import fetch_body, produce
from scripts.transactions import TRANSACTIONAL, Producer


def write(bank: Producer, topic: Topic, value: bytes, sequence: int, fails: bool = False) -> None:
    if not bank.bumps:
        bank.add(None, topic, 0)
    identity = (bank.id, bank.epoch, sequence)
    records = batch([Record(value=value)], attributes=TRANSACTIONAL, producer=identity)
    response = produce(bank.s, str(len(bank.s.cases)), topic, records, TransactionalId=bank.name)
    assert bool(response["Responses"][0]["PartitionResponses"][0]["ErrorCode"]) == fails, response


def after_timeout(s: Session) -> None:
    topic, bank = s.create_topic("t"), Producer(s, "id").start(timeout=3000)
    write(bank, topic, b"debit", 0)
    bank.await_state("CompleteAbort")
    write(bank, topic, b"credit", 1, fails=True)
    bank.start()
    write(bank, topic, b"debit", 0)
    write(bank, topic, b"credit", 1)
    bank.end("commit", True)


def in_the_same_epoch(s: Session) -> None:
    topic, bank = s.create_topic("t"), Producer(s, "id").start()
    write(bank, topic, b"debit", 0)
    write(bank, topic, b"credit", 7, fails=True)
    bank.end("abort", False)
    write(bank, topic, b"debit", 1)
    write(bank, topic, b"credit", 2)
    bank.end("commit", True)


def start_with_two_groups(s: Session) -> Producer:
    """The connection to the coordinator serves the second group, so it is a separate node."""
    bank = Producer(s, "id").start()
    leader = next(broker for broker in s.brokers if broker != bank.coordinator)
    topic = s.create_topic("t", [[leader]])
    for name, broker in (("first", leader), ("second", bank.coordinator)):
        s.ask("Heartbeat", broker, GroupId=Group(s, name).id, MemberId="member")
    bank.send("debit", topic, to=leader)
    return bank


def with_two_groups(s: Session) -> None:
    start_with_two_groups(s).end("commit", True)


def after_an_unanswered_request(s: Session) -> None:
    bank = start_with_two_groups(s)
    to = bank.coordinator
    empty = s.create_topic("empty", [[to]])
    requests = [
        s.begin("Fetch", to, **fetch_body(empty), MaxWaitMs=300, MinBytes=1),
        s.begin("EndTxn", to, **bank.identity(Committed=True)),
        s.begin("ApiVersions", to, version=0),
    ]
    assert [s.finish(None, each)["ErrorCode"] for each in requests] == [0, 0, 0]
    bank.await_state("CompleteCommit")


def passes(run: Callable[[Session], None], pick: Callable[[range], int]) -> bool:
    with Brokerscope(Path(sys.argv[1]), SETTINGS) as cluster:
        session = Session(cluster, load_apis(Path(sys.argv[2])), Script("bank", run, pick))
        run(session)
        session.disconnect()
        report = cluster.ask({"end": True})[0]["report"]
    reordered = sum(each["found"] for each in report["checks"] if each["name"] == "order-log")
    print(f"{run.__name__}: order-log {reordered}, {report['verdict']}")
    return not reordered and report["verdict"] == "as-expected"


if __name__ == "__main__":
    runs = [(after_timeout, max), (in_the_same_epoch, min), (with_two_groups, max)]
    runs += [(after_an_unanswered_request, max)]
    sys.exit(sum(not passes(*each) for each in runs))
