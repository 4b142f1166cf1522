"""Like a defective library, it ignores its committed offsets at the starts in BAD_STARTS.

The file STARTS counts them over all trials.
"""

import os
from pathlib import Path

from common import append, consumer, records
from confluent_kafka import OFFSET_END


def on_assign(source, partitions):
    for one in partitions:
        one.offset = OFFSET_END
    source.assign(partitions)


starts = Path(os.environ["STARTS"])
append("start", starts)
c = consumer()
if str(len(starts.read_text().split())) in os.environ["BAD_STARTS"].split():
    c.subscribe(["orders"], on_assign=on_assign)
for m, order in records(c):
    append(order["id"])
    c.commit(m, asynchronous=False)
