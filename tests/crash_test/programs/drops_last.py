"""Writes batches of three. Bug: it commits a partial batch without writing it."""

from common import append, consumer, poll

c, batch = consumer(), []
while True:
    if (m := poll(c)) is not None:
        batch.append(m.value().decode())
    if len(batch) == 3 or (batch and m is None):
        if len(batch) == 3:
            append("\n".join(batch))
        c.commit(asynchronous=False)
        batch = []
