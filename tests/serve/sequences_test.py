"""A broker acknowledges a batch whose sequence number it knows, whatever the batch contains."""

import socket
import struct
import subprocess
import time

import pytest
from conftest import EXECUTABLE
from kafka.record.default_records import DefaultRecordBatchBuilder

PRODUCE, INIT_PRODUCER_ID = 0, 22


def string(text):
    return struct.pack(">h", len(text)) + text


class StuckProducer:
    """Gives every batch the sequence number 0."""

    def __init__(self, address):
        host, port = address.split(":")
        self.link = socket.create_connection((host, int(port)), 30)
        request = struct.pack(">hi", -1, 60000)
        self.id, self.epoch = self.ask(INIT_PRODUCER_ID, 0, request, ">hqh", 8)

    def ask(self, api, version, body, fields, at):
        """Retries while the response has an error, which is the first of its fields."""
        request = struct.pack(">hhi", api, version, 1) + string(b"shop") + body
        for _ in range(100):
            self.link.sendall(struct.pack(">i", len(request)) + request)
            (size,) = struct.unpack(">i", self.link.recv(4, socket.MSG_WAITALL))
            error, *rest = struct.unpack_from(fields, self.link.recv(size, socket.MSG_WAITALL), at)
            if error == 0:
                return rest
            time.sleep(0.1)
        raise AssertionError(f"error {error}")

    def send(self, value):
        time.sleep(0.002)  # some libraries give a retry a new timestamp
        builder = DefaultRecordBatchBuilder(2, 0, False, self.id, self.epoch, 0, 1000)
        builder.append(0, None, None, value, [])
        batch = bytes(builder.build())
        head = struct.pack(">hhii", -1, -1, 5000, 1) + string(b"orders")
        self.ask(PRODUCE, 3, head + struct.pack(">iii", 1, 0, len(batch)) + batch, ">h", 24)


def report_after(serve, values, *options):
    server = serve("--set", "cluster.brokers=1", *options)
    server.ask(write="orders", records=["first"])
    producer = StuckProducer(server.address)
    for value in values:
        producer.send(value)
    producer.link.close()
    assert server.values("orders") == ["first", "order-1"]
    return server.end()


def test_another_record_with_the_same_number_is_lost(serve):
    report = report_after(serve, [b"order-1", b"order-2"], "--trace", "run.trace")
    assert report["verdict"] == "not-as-expected"
    assert report["checks"]["lost-acked"]["found"] == 1
    told = subprocess.check_output([EXECUTABLE, "explain", "run.trace"], text=True)
    assert told.startswith("shop/2 was acknowledged, and then lost.")
    assert "sequence number" in told


def test_a_server_that_only_counts_does_not_deny_the_loss(serve):
    report = report_after(serve, [b"order-1", b"order-2"], "--history", "1")
    assert report["checks"]["lost-acked"]["status"] != "held"


@pytest.mark.parametrize("attempts", [2, 3])
def test_the_same_record_with_the_same_number_is_a_retry(serve, attempts):
    assert report_after(serve, [b"order-1"] * attempts)["verdict"] == "as-expected"
