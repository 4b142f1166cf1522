"""Correct, with kafka-python. Its polls are shorter than the backoff before a retry."""

import os
from pathlib import Path

from kafka import KafkaConsumer

servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")
settings = {"group_id": "billing", "enable_auto_commit": False, "max_poll_records": 5}
c = KafkaConsumer("orders", bootstrap_servers=servers, **settings)
while True:
    if batches := c.poll(timeout_ms=100):
        with Path("out.txt").open("ab") as file:
            file.write(b"".join(m.value + b"\n" for batch in batches.values() for m in batch))
        c.commit()
