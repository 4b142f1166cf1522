"""Bug: acks=1. Its session is shorter than the time that a failover skips."""

from common import consumer, producer, records, send

timers = {"session.timeout.ms": 10000, "auto.commit.interval.ms": 1000}
c = consumer(extra={"enable.auto.commit": True, "enable.auto.offset.store": False, **timers})
p = producer({"acks": 1})
for m, order in records(c):
    assert send(p, order)
    c.store_offsets(m)
