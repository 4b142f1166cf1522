"""Buffers records for a second. Bug, without FIXED: a revocation commits and drops the buffer."""

import contextlib
import os
import time

from common import append, consumer, poll
from confluent_kafka import KafkaException

c, buffer, since = consumer(), [], 0.0


def flush(writes):
    if writes and buffer:
        append("\n".join(buffer))
    buffer.clear()
    with contextlib.suppress(KafkaException):
        c.commit(asynchronous=False)


c.subscribe(["orders"], on_revoke=lambda *_: flush("FIXED" in os.environ))
while True:
    if (m := poll(c)) is not None:
        since = since if buffer else time.monotonic()
        buffer.append(m.value().decode())
    if buffer and time.monotonic() > since + 1:
        flush(True)
