"""A billing service with confluent-kafka. See ../services.py for its modes."""

import os
import signal
import sys
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from confluent_kafka import Consumer, Producer

MODE = sys.argv[1]
SERVERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
IS_TRANSACTIONAL = MODE in ("transactional", "offsets-outside")
# Further arguments, such as producer:acks=1, change the clients' settings.
EXTRA = {"producer": {}, "consumer": {}}
for argument in sys.argv[2:]:
    client, setting = argument.split(":", 1)
    EXTRA[client].update([setting.split("=", 1)])

stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
settings = {**SERVERS, "enable.idempotence": True}
if IS_TRANSACTIONAL:
    settings["transactional.id"] = "billing-" + os.environ["BROKERSCOPE_INSTANCE"]
producer = Producer(settings | EXTRA["producer"])
if IS_TRANSACTIONAL:
    producer.init_transactions()
consumer = Consumer(
    SERVERS
    | {"group.id": "billing", "auto.offset.reset": "earliest"}
    | {"enable.auto.commit": MODE == "thread-pool"}
    | EXTRA["consumer"]
)
consumer.subscribe(["orders"])


def on_delivery(error, _):
    if error and MODE != "ignores-send-errors":
        print("cannot send:", error)
        os._exit(1)


def bill(order):
    time.sleep(0.05 if MODE == "thread-pool" else 0.005)
    suffix = f".{uuid.uuid4()}" if MODE == "not-idempotent" else ""
    Path("charges", order.decode() + suffix).touch()
    producer.produce("invoices", order, on_delivery=on_delivery)


def handle(orders):
    if MODE == "commits-first":
        consumer.commit(asynchronous=False)
    if IS_TRANSACTIONAL:
        producer.begin_transaction()
    for order in orders:
        bill(order)
    if MODE == "transactional":
        positions = consumer.position(consumer.assignment())
        producer.send_offsets_to_transaction(positions, consumer.consumer_group_metadata())
    if IS_TRANSACTIONAL:
        producer.commit_transaction()
    if not (MODE == "no-flush" and stopping.is_set()):
        producer.flush()
    if MODE not in ("commits-first", "transactional"):
        consumer.commit(asynchronous=False)


Path("charges").mkdir(exist_ok=True)
with ThreadPoolExecutor(2) as pool:
    while not stopping.is_set():
        message = consumer.poll(0.1)
        if message is None:
            producer.poll(0)
            continue
        messages = [message, *consumer.consume(9, 0)]
        if errors := [one.error() for one in messages if one.error()]:
            sys.exit(f"cannot consume: {errors[0]}")
        if MODE == "thread-pool":
            for one in messages:
                pool.submit(bill, one.value())
        else:
            handle([one.value() for one in messages])
if MODE != "no-flush":
    producer.flush()
consumer.close()
