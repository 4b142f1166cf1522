"""Bug: acks=1. Its session is shorter than the time that a failover skips."""

import os

from common import consumer, producer, records, send

# With KIP-848, the broker sets the session timeout.
protocol = os.environ.get("PROTOCOL")
session = {"group.protocol": protocol} if protocol else {"session.timeout.ms": 10000}
commits = {"enable.auto.commit": True, "auto.commit.interval.ms": 1000}
settings = {"enable.auto.offset.store": False, **commits, **session}
c = consumer(group=os.environ.get("GROUP", "billing"), extra=settings)
p = producer({"acks": 1})
for m, order in records(c):
    assert send(p, order)
    c.store_offsets(m)
