"""Bug: a failed send ends its work, but not its process. With COMMITS, it commits first."""

import os
import time

from common import consumer, producer, records, send

c, p = consumer(), producer()
for m, order in records(c):
    is_sent = send(p, order)
    if is_sent or "COMMITS" in os.environ:
        c.commit(m, asynchronous=False)
    if not is_sent:
        time.sleep(1000)
