#!/usr/bin/env python3
"""confluent-kafka as a peer; peer.py says what is asked of it and how it answers."""

from __future__ import annotations

import sys
from typing import Any

import confluent_kafka
from confluent_kafka import Consumer, KafkaError, Message, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from contract import Record, serve, tell

common: dict[str, Any] = {"bootstrap.servers": sys.argv[1], "client.id": sys.argv[2]}
admin = AdminClient(common)
consumer: Consumer | None = None


def create(topic: str, partitions: str) -> None:
    admin.create_topics([NewTopic(topic, int(partitions), 3)])[topic].result(20)


def delete(topic: str) -> None:
    admin.delete_topics([topic])[topic].result(20)


def topics() -> dict[str, Any]:
    return {"topics": list(admin.list_topics(timeout=20).topics)}


def send(topic: str, how: str, *records: str) -> dict[str, Any]:
    codec, *more = how.split("+")
    singly = "singly" in more
    producer = Producer({**common, "compression.codec": codec, "message.timeout.ms": 20000,
                         "enable.idempotence": "idempotent" in more,
                         "linger.ms": 0 if singly else 20})
    sent = [-2] * len(records)

    def delivered(place: int) -> Any:
        def tell_offset(error: KafkaError | None, message: Message) -> None:
            sent[place] = -1000 if error else message.offset()
        return tell_offset

    for place, one in enumerate(map(Record.parse, records)):
        producer.produce(topic, one.value, one.key, one.partition, timestamp=one.timestamp,
                         headers=one.headers, on_delivery=delivered(place))
        if singly:
            producer.flush(20)
    producer.flush(20)
    return {"sent": sent}


def transact(topic: str, end: str, record: str) -> None:
    producer = Producer({**common, "transactional.id": common["client.id"]})
    producer.init_transactions(20)
    producer.begin_transaction()
    one = Record.parse(record)
    producer.produce(topic, one.value, one.key, one.partition, timestamp=one.timestamp,
                     headers=one.headers)
    producer.flush(20)
    if end == "commit":
        producer.commit_transaction(20)
    elif end == "abort":
        producer.abort_transaction(20)


def offset(topic: str, partition: str, time: str) -> dict[str, Any]:
    asking = Consumer({**common, "group.id": "nobody"})
    place = TopicPartition(topic, int(partition), int(time))
    try:
        return {"offset": asking.offsets_for_times([place], timeout=20)[0].offset}
    finally:
        asking.close()


def join(group: str, topic: str) -> None:
    global consumer
    consumer = Consumer({**common, "group.id": group, "auto.offset.reset": "earliest",
                         "enable.auto.commit": False, "session.timeout.ms": 6000,
                         "heartbeat.interval.ms": 300, "topic.metadata.refresh.interval.ms": 1000})
    consumer.subscribe(
        [topic], on_revoke=lambda *_: tell(assigned=[]),
        on_assign=lambda _, given: tell(assigned=sorted(one.partition for one in given)))


def commit() -> None:
    assert consumer
    places = consumer.position(consumer.assignment())
    consumer.commit(offsets=[one for one in places if one.offset >= 0], asynchronous=False)


def leave() -> None:
    global consumer
    assert consumer
    consumer.close()
    consumer = None


def poll() -> bool:
    if consumer is None:
        return False
    message = consumer.poll(0.02)
    if message is not None and message.error():
        print(message.error(), file=sys.stderr)
    elif message is not None:
        record = Record(message.partition(), message.timestamp()[1], message.key(), message.value(),
                        message.headers() or [])
        tell(offset=message.offset(), record=record.text())
    return True


tell(library=f"confluent-kafka {confluent_kafka.version()}", lacks=[], transacts=True,
     codecs=["none", "gzip", "snappy", "lz4", "zstd"])
serve({"create": create, "delete": delete, "topics": topics, "send": send, "offset": offset,
       "join": join, "commit": commit, "leave": leave, "transact": transact}, poll)
if consumer is not None:
    leave()
