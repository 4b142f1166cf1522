"""Memory follows what is retained. Run it with -rP to see the figures."""

import shutil
import subprocess
import time
from pathlib import Path

import pytest
from confluent_kafka import Producer

RETENTION = (
    "cluster.config={default.replication.factor: 3, log.segment.bytes: 1048576, "
    "log.retention.bytes: 4194304, log.retention.check.interval.ms: 100, "
    "log.initial.task.delay.ms: 0, log.segment.delete.delay.ms: 0}"
)


def send(server, count, size=100, **config):
    producer = Producer(server.config | {"enable.idempotence": False} | config)
    producer.list_topics("orders", 10)
    for number in range(count):
        producer.produce("orders", b"%*d" % (size, number))
        if number % 2000 == 1999:
            producer.flush()
            time.sleep(0.002)
    assert producer.flush(60) == 0


@pytest.mark.parametrize(
    ("options", "clients"), [((), 1), (("--trace", "run.trace"), 1), ((), 1000)]
)
def test_ten_times_the_records(serve, options, clients):
    server = serve("--set", RETENTION, *options)
    server.ask(write="orders", records=["first"])
    consume = ["kcat", "-qb", server.address, "-Xclient.id=billing", "-G", "billing", "orders"]
    peaks = []
    with subprocess.Popen(consume, stdout=subprocess.DEVNULL) as consumer:
        try:
            for million in range(10):
                for client in range(clients):
                    send(server, 1_000_000 // clients, **{"client.id": f"shop-{million}-{client}"})
                peaks.append(round(server.peak_megabytes()))
        finally:
            consumer.kill()
    print(peaks)
    report = server.end()
    Path("run.trace").unlink(missing_ok=True)
    assert (report["counts"]["acked"], report["verdict"]) == (10_000_001, "as-expected")
    assert peaks[-1] <= 1.2 * peaks[0]


def test_a_backlog_of_five_gigabytes(serve):
    options = ("--data", "data", "--set", "cluster.brokers=1")
    try:
        server = serve(*options)
        send(server, 5_000_000, size=1000)
        peaks = [server.peak_megabytes()]
        server.kill()
        began = time.monotonic()
        server = serve(*options)
        print(f"recovered in {time.monotonic() - began:.1f} s")
        consume = ["kcat", "-Cqeb", server.address, "-t", "orders", "-f", "."]
        assert len(subprocess.check_output([*consume, "-Xqueued.min.messages=1000000"])) == 5e6
        peaks.append(server.peak_megabytes())
    finally:
        shutil.rmtree("data")
    print(peaks)
    assert max(peaks) < 300


@pytest.mark.parametrize("brokers", [1, 3])
def test_the_start_on_a_gigabyte(serve, brokers):
    """A benchmark: it prints the time, and checks only that the folder is intact."""
    try:
        server = serve("--data", "data", "--set", f"cluster.brokers={brokers}")
        send(server, 1_000_000 // brokers, size=1000)
        for stop in ("kill", "end", "end", "end"):
            getattr(server, stop)()
            began = time.monotonic()
            server = serve("--data", "data")
            print(f"after {stop}: ready in {time.monotonic() - began:.2f} s")
            assert "brokerscope:" not in server.output()
    finally:
        shutil.rmtree("data")
