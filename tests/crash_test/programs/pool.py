"""Four workers, and order-3 is slow. Bug: a finished record is committed before an earlier one."""

import queue
import time
from concurrent.futures import ThreadPoolExecutor

from common import append, consumer, poll

c, workers, finished, highest = consumer(), ThreadPoolExecutor(4), queue.Queue(), -1


def work(m):
    time.sleep(3 if b'"order-3"' in m.value() else 0.05 * m.offset())
    append(m.value().decode())
    finished.put(m)


while True:
    if (m := poll(c)) is not None:
        workers.submit(work, m)
    while not finished.empty():
        if (done := finished.get()).offset() > highest:
            highest = done.offset()
            c.commit(done, asynchronous=False)
