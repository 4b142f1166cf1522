"""Bug: from its CRASHES-th restart on, it commits each record without storing it."""

import os
from pathlib import Path

from common import append, consumer, records

append("start", "starts")
is_broken = len(Path("starts").read_text().split()) > int(os.environ["CRASHES"])
c = consumer()
for m, order in records(c):
    if not is_broken:
        append(order["id"])
    c.commit(m, asynchronous=False)
