#!/usr/bin/env python3
"""kafka-python as a peer; peer.py says what is asked of it and how it answers."""

from __future__ import annotations

import sys
from typing import Any

import kafka
from contract import Record, TellsAssignment, serve, tell
from kafka import ConsumerRebalanceListener, KafkaAdminClient, KafkaConsumer, KafkaProducer
from kafka import TopicPartition
from kafka.admin import NewTopic
from kafka.codec import has_lz4, has_snappy, has_zstd

common: dict[str, Any] = {"bootstrap_servers": sys.argv[1].split(","), "client_id": sys.argv[2]}
probes_version = "api_version_auto_timeout_ms" in KafkaProducer.DEFAULT_CONFIG  # before 3.0
if probes_version:
    common["api_version_auto_timeout_ms"] = 20000
numbers_batches = "enable_idempotence" in KafkaProducer.DEFAULT_CONFIG  # from 2.1 on
consumer: KafkaConsumer | None = None


def create(topic: str, partitions: str) -> None:
    with_admin(lambda admin: admin.create_topics([NewTopic(topic, int(partitions), 3)]))


def delete(topic: str) -> None:
    with_admin(lambda admin: admin.delete_topics([topic]))


def topics() -> dict[str, Any]:
    return {"topics": with_admin(lambda admin: admin.list_topics())}


def connect(make: Any, **settings: Any) -> Any:
    """If a connection is lost during the version probe, kafka-python 2.0 may discard the ApiVersions
    response that it has already received, and take the broker for Kafka 0.9."""
    client = make(**common, **settings)
    while probes_version and client.config["api_version"] < (0, 11):
        client.close()
        client = make(**common, **settings)
    return client


def with_admin(use: Any) -> Any:
    admin = connect(KafkaAdminClient)
    try:
        return use(admin)
    finally:
        admin.close()


def send(topic: str, how: str, *records: str) -> dict[str, Any]:
    codec, *more = how.split("+")
    idempotence = {"enable_idempotence": "idempotent" in more} if numbers_batches else {}
    producer = connect(KafkaProducer, **idempotence, acks="all", retries=10,
                       request_timeout_ms=5000, linger_ms=0 if "singly" in more else 20,
                       max_in_flight_requests_per_connection=1,
                       compression_type=None if codec == "none" else codec)
    waiting = []
    for record in map(Record.parse, records):
        waiting.append(producer.send(topic, record.value, record.key, record.headers,
                                     record.partition, record.timestamp))
        if "singly" in more:
            producer.flush(20)
    producer.flush(20)
    sent = [-1000 if one.failed() or not one.is_done else one.value.offset for one in waiting]
    producer.close(5)
    return {"sent": sent}


def offset(topic: str, partition: str, time: str) -> dict[str, Any]:
    asking = connect(KafkaConsumer)
    place = TopicPartition(topic, int(partition))
    found = asking.offsets_for_times({place: int(time)})[place]
    asking.close()
    return {"offset": -1 if found is None else found.offset}


class Listener(TellsAssignment, ConsumerRebalanceListener):
    pass


def join(group: str, topic: str) -> None:
    global consumer
    consumer = connect(KafkaConsumer, group_id=group, auto_offset_reset="earliest",
                       enable_auto_commit=False, session_timeout_ms=6000,
                       heartbeat_interval_ms=300, metadata_max_age_ms=1000)
    consumer.subscribe([topic], listener=Listener())
    if not probes_version:
        # If the metadata comes after the first join, kafka-python 3.0 joins again. It never
        # finishes that join if it ends between two polls (join_group_async).
        consumer.partitions_for_topic(topic)


def commit() -> None:
    assert consumer
    consumer.commit()  # what poll() has brought, and all of that was told


def leave() -> None:
    global consumer
    assert consumer
    consumer.close(autocommit=False)
    consumer = None


def poll() -> bool:
    if consumer is None:
        return False
    for messages in consumer.poll(timeout_ms=20).values():
        for one in messages:
            record = Record(one.partition, one.timestamp, one.key, one.value, one.headers)
            tell(offset=one.offset, record=record.text())
    return True


tell(library=f"kafka-python {kafka.__version__}",
     lacks=["null-header"] + ["idempotence"] * (not numbers_batches),
     codecs=["none", "gzip"] + ["snappy"] * has_snappy() + ["lz4"] * has_lz4()
     + ["zstd"] * has_zstd())
serve({"create": create, "delete": delete, "topics": topics, "send": send, "offset": offset,
       "join": join, "commit": commit, "leave": leave}, poll)
if consumer is not None:
    leave()
