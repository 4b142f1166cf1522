"""It commits after its work, but reads from the beginning at every start."""

from common import append, consumer, records
from confluent_kafka import OFFSET_BEGINNING


def on_assign(source, partitions):
    for one in partitions:
        one.offset = OFFSET_BEGINNING
    source.assign(partitions)


c = consumer()
c.subscribe(["orders"], on_assign=on_assign)
for m, order in records(c):
    append(order["id"])
    c.commit(m, asynchronous=False)
