"""Exercise 3: sends the rows of an outbox table. Change it so that every row reaches Kafka."""

import os
import sqlite3

from confluent_kafka import Producer

# Leave this part as it is. It stands for the application that has filled the outbox.
database = sqlite3.connect("shop.db")
with database:
    database.execute("CREATE TABLE IF NOT EXISTS outbox (invoice TEXT PRIMARY KEY, sent BOOLEAN)")
    rows = [[f"invoice-{number}"] for number in range(1, 21)]
    database.executemany("INSERT OR IGNORE INTO outbox VALUES (?, FALSE)", rows)


def unsent() -> list[str]:
    return [row[0] for row in database.execute("SELECT invoice FROM outbox WHERE NOT sent")]


def mark_sent(invoice: str) -> None:
    with database:
        database.execute("UPDATE outbox SET sent = TRUE WHERE invoice = ?", [invoice])


producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})


def relay(invoice: str) -> None:
    producer.produce("invoices", invoice)
    mark_sent(invoice)


while invoices := unsent():
    for one in invoices:
        relay(one)
    producer.flush()
