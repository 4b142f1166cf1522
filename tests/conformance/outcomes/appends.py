"""Finds records in Kafka's messages, and from them, when a broker has appended one."""

from __future__ import annotations

import gzip
import io
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from rig.batches import HEADER
from rig.wire import Struct, read_varint

if TYPE_CHECKING:
    from .proxy import Message
    from .stage import Stage


def read_signed(data: io.BytesIO) -> int:
    value = read_varint(data)
    return value >> 1 ^ -(value & 1)


def read_sized(data: io.BytesIO) -> bytes:
    return data.read(max(read_signed(data), 0))


def records_in(data: bytes | None) -> Iterator[tuple[int, str]]:
    """The offset and name of each record of a scenario's producer in these batches."""
    while data and len(data) >= 12 and len(data) >= (size := 12 + int.from_bytes(data[8:12])):
        base, *_, attributes, _, _, _, _, _, _, count = HEADER.unpack_from(data)
        payload = data[HEADER.size : size]
        records = io.BytesIO(gzip.decompress(payload) if attributes & 7 else payload)
        for _ in range(count):
            record = io.BytesIO(read_sized(records)[1:])
            _, offset = read_signed(record), base + read_signed(record)
            _, _ = read_sized(record), read_sized(record)
            if read_signed(record):
                _, name = read_sized(record), read_sized(record)
                yield offset, name.decode()
        data = data[size:]


class Appends:
    """Emits `record.appended` just before the first message that shows it leaves the broker: a
    leader's Fetch response or successful Produce response, or a follower's next Fetch request."""

    def __init__(self, stage: Stage) -> None:
        self.stage = stage
        self.seen: set[tuple[str, str]] = set()
        self.fetched: dict[tuple[Any, ...], list[tuple[int, str]]] = {}

    def emit(self, node: str, record: str, topic: Struct, index: int) -> None:
        if (node, record) not in self.seen:
            self.seen.add((node, record))
            name = topic.get("Name") or self.stage.admin.topic_names.get(topic["TopicId"])
            partition = f"{name}/{index}"
            self.stage.emit(kind="record.appended", node=node, record=record, partition=partition)

    def observe(self, message: Message) -> None:
        if "record.appended" not in self.stage.watched:
            return
        follower, leader = message.link.client, message.link.server
        if message.api.name == "Produce" and message.request:
            self.observe_result(message, message.request)
        elif message.api.name == "Fetch" and {follower, leader} <= {*self.stage.brokers}:
            for topic in message.body()["Responses" if message.request else "Topics"]:
                for each in topic["Partitions"]:
                    if message.request:
                        records = list(records_in(each["Records"]))
                        self.fetched[follower, topic["TopicId"], each["PartitionIndex"]] = records
                        for _, name in records:
                            self.emit(leader, name, topic, each["PartitionIndex"])
                        continue
                    key = (follower, topic["TopicId"], each["Partition"])
                    for offset, name in self.fetched.pop(key, []):
                        if offset < each["FetchOffset"]:
                            self.emit(follower, name, topic, each["Partition"])

    def observe_result(self, response: Message, request: Message) -> None:
        written = {
            (topic["TopicId"], each["Index"])
            for topic in response.body()["Responses"]
            for each in topic["PartitionResponses"]
            if not each["ErrorCode"]
        }
        for topic in request.body()["TopicData"]:
            for each in topic["PartitionData"]:
                if (topic["TopicId"], each["Index"]) in written:
                    for _, name in records_in(each["Records"]):
                        self.emit(response.link.server, name, topic, each["Index"])
