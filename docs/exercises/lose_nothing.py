"""Exercise 1: ships every order. Change it so that no fault makes it skip one."""

import os
import time

from confluent_kafka import Consumer, KafkaException


def ship(order: bytes) -> None:
    time.sleep(0.05)
    with open("shipped.txt", "ab") as file:
        file.write(order + b"\n")


consumer = Consumer(
    {
        "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
        "group.id": "shipping",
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
    consumer.commit(message=message, asynchronous=False)
    ship(message.value() or b"")
