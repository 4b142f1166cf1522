"""stage.py FROM TO [early] [slow]. Correct, unless early: then it commits before it sends.

A slow one connects long before it starts its consumer.
"""

import sys
import time

from common import consumer, producer, records, send

p = producer()
if "slow" in sys.argv:
    p.list_topics()
    time.sleep(4)
c = consumer(sys.argv[1], "to-" + sys.argv[2])
for m, order in records(c):
    if "early" in sys.argv:
        c.commit(m, asynchronous=False)
    assert send(p, order, sys.argv[2])
    if "early" not in sys.argv:
        c.commit(m, asynchronous=False)
