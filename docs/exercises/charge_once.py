"""Exercise 2: charges every order. Change it so that no fault makes it charge one twice."""

import os
import sqlite3

from confluent_kafka import Consumer, KafkaException

database = sqlite3.connect("billing.db")
database.execute("CREATE TABLE IF NOT EXISTS charges (id TEXT)")


def charge(order: bytes) -> None:
    with database:
        database.execute("INSERT INTO charges VALUES (?)", [order.decode()])


consumer = Consumer(
    {
        "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
        "group.id": "billing",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
    }
)
consumer.subscribe(["orders"])
while True:
    message = consumer.poll(1)
    if message is None:
        continue
    if message.error():
        raise KafkaException(message.error())
    charge(message.value() or b"")
    consumer.commit(message=message, asynchronous=False)
