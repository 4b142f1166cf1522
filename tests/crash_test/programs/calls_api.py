"""Charges through HTTP. A failed charge waits DELAY seconds in the topic `retry`.

Bug, without FIXED: any response counts as success.
"""

import http.client
import json
import os
import time

from common import consumer, producer, records, send


def charge(order):
    try:
        api = http.client.HTTPConnection(os.environ["API"], timeout=5)
        api.request("POST", "/charges", json.dumps(order))
        return api.getresponse().status < 300 or "FIXED" not in os.environ
    except OSError:
        return False


c, p = consumer(), producer()
c.subscribe(["orders", "retry"])
for m, order in records(c):
    if m.topic() == "retry":
        time.sleep(float(os.environ["DELAY"]))
    assert charge(order) or send(p, order, "retry")
    c.commit(m, asynchronous=False)
