"""POST /ID stores an order, and a relay publishes it. It has a bug, unless FIXED is set.

After any error of the database, the service exits, and its supervisor starts it again.
"""

import os
import uuid
from contextlib import nullcontext
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg
from confluent_kafka import Producer

FIXED = "FIXED" in os.environ

database = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})


def store(order: str) -> None:
    # Without the transaction, a crash between the two writes leaves an order that is never
    # published: the caller's retry finds that it exists.
    with database.transaction() if FIXED else nullcontext():
        added = database.execute("INSERT INTO orders VALUES (%s) ON CONFLICT DO NOTHING", [order])
        if added.rowcount == 1:
            database.execute("INSERT INTO outbox VALUES (%s)", [order])


def publish(order: str) -> bool:
    errors: list[object] = []
    event = f"created as event {uuid.uuid4()}"
    producer.produce("orders", event, order, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    # Not `==`: confluent-kafka finds UNKNOWN_SERVER_ERROR, whose code is -1, equal to None.
    return len(errors) == 1 and errors[0] is None


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        store(self.path.removeprefix("/"))
        self.send_response(201)
        self.end_headers()


server = HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler)
server.timeout = 0.2
while True:
    server.handle_request()
    for (waiting,) in database.execute("SELECT id FROM outbox").fetchall():
        if publish(waiting):
            database.execute("DELETE FROM outbox WHERE id = %s", [waiting])
