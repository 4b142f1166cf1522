"""Bug, without FIXED: if any commit but its first fails, it drops the next record."""

import os

from common import append, consumer, records
from confluent_kafka import KafkaException

c, has_committed, drops = consumer(), False, False
for m, order in records(c):
    if not drops:
        append(order["id"])
    try:
        c.commit(m, asynchronous=False)
        has_committed, drops = True, False
    except KafkaException:
        drops = has_committed and "FIXED" not in os.environ
