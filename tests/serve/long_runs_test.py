"""A server that outgrows its history says what it still knows. Its clock survives a suspend."""

import os
import signal
import socket
import struct
import subprocess
import time
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition

LOSE = {"when": {"message.sent": {"api": "Produce", "kind": "response"}}, "do": "lose"}


def send(server, count, **config):
    errors = []
    producer = Producer(server.config | config)
    producer.list_topics("orders", 10)
    for number in range(count):
        producer.produce("orders", f"{number:100}", on_delivery=lambda e, _: errors.append(e))
    producer.flush(60)
    assert errors == [None] * count
    time.sleep(0.1)  # the server looks at its history every 50 ms


def test_a_late_duplicate_is_counted_and_the_recording_has_everything(serve, run):
    server = serve("--history", "1000", "--trace", "run.trace")
    send(server, 50_000)
    server.ask(**LOSE)
    send(server, 1)
    assert len(server.values("orders")) == 50_002
    report = server.end()
    assert "--history" in report["limited_history"]
    assert report["counts"]["acked"] == 50_001
    found = {name: (row["status"], row["found"]) for name, row in report["checks"].items()}
    assert found["dup-log"] == ("violated", 1)
    assert found["lost-acked"] == ("held", 0)
    assert found["order-log"] == ("not-judged", 0)
    assert report["trace_hash"] in run("replay", "run.trace")
    assert "rdkafka/50001 is in the log more than once" in run("explain", "run.trace")


@pytest.mark.parametrize(
    ("expect", "history", "verdict"),
    [
        ("{lost-acked: 0, acked: 20}", "5", "as-expected"),
        ("{acked: 10}", "5", "not-as-expected"),
        ("{order-log: 0}", "5", "inconclusive"),
        ("{guarantee: at-least-once}", "5", "inconclusive"),
        ("{order-log: 0}", "all", "as-expected"),
    ],
)
def test_nothing_passes_unchecked(serve, expect, history, verdict):
    server = serve("--history", history, "--set", f"expect={expect}")
    send(server, 10)
    send(server, 10)
    assert server.end()["verdict"] == verdict


def test_a_late_loss_fails(serve):
    server = serve("--history", "5", "--set", "expect={lost-acked: 0}")
    send(server, 10)
    send(server, 7, acks=1)
    server.ask(do={"power-loss": {"node": "brokers", "keep": "none"}}, **{"for": "1s"})
    report = server.end()
    assert (report["verdict"], report["checks"]["lost-acked"]["found"]) == ("not-as-expected", 17)


def test_a_history_that_ends_inside_a_transaction_fails_nothing(serve, take):
    server = serve("--history", "2500")
    producer = Producer(server.config | {"transactional.id": "shop", "client.id": "shop"})
    producer.list_topics("orders", 10)
    producer.init_transactions(20)
    consumer = Consumer(server.config | {"group.id": "billing"})
    consumer.assign([TopicPartition("orders", 0, 0)])
    for _ in range(4):
        producer.begin_transaction()
        for number in range(1000):
            producer.produce("orders", str(number))
        producer.flush()
        time.sleep(0.1)
        producer.commit_transaction(20)
        assert len(take(consumer, 1000)) == 1000
    consumer.close()
    assert server.end()["verdict"] == "as-expected"


def test_records_are_accepted_after_a_suspend(serve, run):
    clock = Path("clock")
    clock.write_text("-2h")
    faked = {
        "LD_PRELOAD": str(next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))),
        "FAKETIME_TIMESTAMP_FILE": "clock",
        "FAKETIME_NO_CACHE": "1",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1",
    }
    server = serve("--trace", "run.trace", env=os.environ | faked)
    clock.write_text("+0")
    send(server, 1)
    send(server, 1)  # a journal ends at its last request, which may still lack a response
    Path("journal").write_bytes(Path("run.trace").read_bytes())
    assert server.end()["trace_hash"] in run("replay", "run.trace")
    assert "batch.acknowledged" in run("trace", "journal")


def test_no_session_expires_if_the_steady_clock_counts_a_suspend(serve, take):
    """It does on macOS and Windows."""
    source = Path(__file__).with_name("slept.c")
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "slept.so", source], check=True)
    faked = {"LD_PRELOAD": "./slept.so"}
    server = serve("--override", "group.initial.rebalance.delay.ms=0", env=os.environ | faked)
    server.ask(write="orders", records=["before"])
    consumer = Consumer(server.config | {"group.id": "billing", "auto.offset.reset": "earliest"})
    consumer.subscribe(["orders"])
    assert take(consumer, 1) == [b"before"]
    server.process.send_signal(signal.SIGUSR2)
    time.sleep(0.2)
    send(server, 1)
    assert len(take(consumer, 1)) == 1
    with pytest.raises(AssertionError):
        server.ask(wait={"member.left": {}}, since="start", within="1s")
    consumer.close()
    assert "behind real time" not in server.output()


def test_a_wait_looks_back_ten_thousand_events(serve):
    server = serve()
    singly = {"batch.num.messages": 1}
    send(server, 10_000, **singly)
    acknowledged = {"wait": {"batch.acknowledged": {}}, "since": "start", "within": "1s"}
    assert server.ask(**acknowledged, nth=10_000)["event"]["kind"] == "batch.acknowledged"
    send(server, 2000, **singly)
    with pytest.raises(AssertionError, match="only the last 10000"):
        server.ask(**acknowledged)


def test_a_transaction_that_has_time_left_is_no_failure(serve):
    server = serve()
    slow = {"transactional.id": "shop", "transaction.timeout.ms": 900_000}
    producer = Producer(server.config | slow)
    producer.list_topics("orders", 10)
    producer.init_transactions(20)
    producer.begin_transaction()
    producer.produce("orders", "open")
    producer.flush()
    report = server.end()
    assert (report["verdict"], report["checks"]["hung-txn"]["found"]) == ("as-expected", 1)


def test_responses_to_find_coordinator_do_not_arrive_together(serve):
    """If they do, librdkafka 2.0 can look for its coordinator for minutes."""
    host, port = serve().address.split(",")[0].split(":")
    request = struct.pack(">ihhihchc", 14, 10, 0, 1, 1, b"a", 1, b"g")
    with socket.create_connection((host, int(port))) as link, link.makefile("rb") as responses:
        started = time.monotonic()
        link.sendall(request * 51)
        for _ in range(51):
            responses.read(struct.unpack(">i", responses.read(4))[0])
    assert time.monotonic() - started >= 0.15
