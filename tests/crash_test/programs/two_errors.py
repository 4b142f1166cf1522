"""Bug: once a commit has failed and the process has crashed, in either order, it stores nothing."""

from pathlib import Path

from common import append, consumer, records
from confluent_kafka import KafkaException

has_crashed, failed = Path("started").exists(), Path("failed")
Path("started").touch()
c = consumer()
for m, order in records(c):
    if not (has_crashed and failed.exists()):
        append(order["id"])
    try:
        c.commit(m, asynchronous=False)
    except KafkaException:
        failed.touch()
