"""Admin operations and the final audit, as raw requests that bypass the proxy."""

from __future__ import annotations

import asyncio
from contextlib import closing
from typing import TYPE_CHECKING, Any
from uuid import UUID

from .appends import records_in
from .units import kafka_settings, size
from rig.clusters import ClusterError
from rig.session import TOPIC, new_topic
from rig.wire import Connection, Struct

if TYPE_CHECKING:
    from .stage import Stage

EARLIEST, LATEST = -2, -1
BROKER = 4  # as a resource type
OFFSET_OUT_OF_RANGE, NOT_LEADER_OR_FOLLOWER = 1, 6


def split(partition: str) -> tuple[str, int]:
    topic, _, index = partition.rpartition("/")
    return topic, int(index)


class Admin:
    """Like a scenario's node `admin`, it ignores that Kafka rejects an operation."""

    def __init__(self, stage: Stage) -> None:
        self.stage = stage
        self.topic_names: dict[UUID, str] = {}  # of the topics that it has created

    async def ask(self, node: str, name: str, version: int | None = None, **body: Any) -> Struct:
        api, server = self.stage.apis[name], self.stage.servers[node]
        chosen = api.versions[-1] if version is None else version

        def exchange() -> Struct | None:
            with closing(Connection(server.back, "admin")) as connection:
                return connection.receive(api, chosen, connection.send(api, chosen, body))

        if (response := await asyncio.to_thread(exchange)) is None:
            raise ClusterError(f"{node} did not respond to {name}")
        return response

    async def ask_controller(self, name: str, **body: Any) -> Struct:
        await self.stage.wait_for(lambda: self.stage.responds(self.stage.quorum.active))
        return await self.ask(self.stage.quorum.active, name, **body)

    async def configure_group(self, group: str, settings: dict[str, Any]) -> None:
        configs = [{"Name": key, "Value": value} for key, value in kafka_settings(settings).items()]
        resource = {"ResourceType": 32, "ResourceName": group, "Configs": configs}
        await self.ask_controller("IncrementalAlterConfigs", Resources=[resource])

    async def create_topic(self, name: str, spec: dict[str, Any]) -> int:
        """Returns the error code."""
        topic = new_topic(name, spec.get("replicas", []), kafka_settings(spec.get("config", {})))
        if "replicas" not in spec:
            topic["NumPartitions"] = spec.get("partitions", -1)
            topic["ReplicationFactor"] = spec.get("replication.factor", -1)
        response = await self.ask_controller("CreateTopics", Topics=[topic], timeoutMs=30000)
        self.topic_names[response["Topics"][0]["TopicId"]] = name
        return int(response["Topics"][0]["ErrorCode"])

    async def delete_topic(self, name: str) -> None:
        await self.ask_controller("DeleteTopics", Topics=[{"Name": name}], TimeoutMs=30000)

    async def add_partitions(self, spec: dict[str, Any]) -> None:
        topic = {"Name": spec["topic"], "Count": spec["to"], "Assignments": None}
        await self.ask_controller("CreatePartitions", Topics=[topic], TimeoutMs=30000)

    async def move(self, partition: str, replicas: list[int] | None) -> None:
        topic, index = split(partition)
        topics = [{"Name": topic, "Partitions": [{"PartitionIndex": index, "Replicas": replicas}]}]
        await self.ask_controller("AlterPartitionReassignments", Topics=topics)

    async def reassign(self, spec: dict[str, Any]) -> None:
        if "throttle" in spec:
            rate = str(size(spec["throttle"].removesuffix("/s")))
            topic, index = split(spec["partition"])
            brokers = range(1, len(self.stage.brokers) + 1)
            replicas = ",".join(f"{index}:{broker}" for broker in brokers)
            await self.throttle(TOPIC, topic, "replicas", replicas)
            for broker in brokers:
                await self.throttle(BROKER, str(broker), "rate", rate)
        await self.move(spec["partition"], spec.get("replicas"))

    async def throttle(self, kind: int, name: str, setting: str, value: str) -> None:
        configs = [
            {"Name": f"{side}.replication.throttled.{setting}", "Value": value}
            for side in ("leader", "follower")
        ]
        resources = [{"ResourceType": kind, "ResourceName": name, "Configs": configs}]
        await self.ask_controller("IncrementalAlterConfigs", Resources=resources)

    async def elect(self, spec: dict[str, Any]) -> None:
        """Kafka elects only the preferred replica, so a named leader is preferred for a moment."""
        topic, index = split(spec["partition"])
        replicas = self.stage.partitions[spec["partition"]]["replicas"]
        leader = replicas[0]
        if "leader" in spec:
            leader = self.stage.servers[self.stage.resolve(spec["leader"])[0]].number
        if leader not in replicas:
            return
        if leader != replicas[0]:
            await self.move(spec["partition"], sorted(replicas, key=lambda each: each != leader))
        await self.ask_controller(
            "ElectLeaders",
            ElectionType=int(spec.get("unclean", False)),
            TopicPartitions=[{"Topic": topic, "Partitions": [index]}],
        )
        if leader != replicas[0]:
            await self.move(spec["partition"], replicas)

    async def delete_records(self, spec: dict[str, Any]) -> None:
        topic, index = split(spec["partition"])
        partitions = [{"PartitionIndex": index, "Offset": spec["before"]}]
        topics = [{"Name": topic, "Partitions": partitions}]
        for _ in range(600):  # like Kafka's tool, it waits a minute for a leader
            if leader := self.stage.leader(spec["partition"]):
                response = await self.ask(leader, "DeleteRecords", Topics=topics, TimeoutMs=20000)
                if response["Topics"][0]["Partitions"][0]["ErrorCode"] != NOT_LEADER_OR_FOLLOWER:
                    return
            await asyncio.sleep(0.1)

    async def list_offset(self, partition: str, time: int) -> int | None:
        if not (leader := self.stage.leader(partition)):
            return None
        topic, index = split(partition)
        topics = [{"Name": topic, "Partitions": [{"PartitionIndex": index, "Timestamp": time}]}]
        response = await self.ask(leader, "ListOffsets", ReplicaId=-1, Topics=topics)
        found = response["Topics"][0]["Partitions"][0]
        return None if found["ErrorCode"] else int(found["Offset"])

    async def coordinator(self, group: str) -> str | None:
        for broker in filter(self.stage.responds, self.stage.brokers):
            response = await self.ask(broker, "FindCoordinator", CoordinatorKeys=[group])
            if self.stage.responds(node := f"broker-{response['Coordinators'][0]['NodeId']}"):
                return node
        return None

    async def reset_offsets(self, spec: dict[str, Any]) -> None:
        partitions = []
        for partition in self.stage.partitions_of([spec["topic"]]):
            first, end = [await self.list_offset(partition, time) for time in (EARLIEST, LATEST)]
            if first is not None and end is not None:
                offset = {"earliest": first, "latest": end}.get(spec["to"], spec["to"])
                offset = min(max(int(offset), first), end)
                partitions.append(
                    {"PartitionIndex": split(partition)[1], "CommittedOffset": offset}
                )
        if coordinator := await self.coordinator(spec["group"]):
            topics = [{"Name": spec["topic"], "Partitions": partitions}]
            await self.ask(coordinator, "OffsetCommit", 8, GroupId=spec["group"], Topics=topics)

    async def committed(self, group: str) -> dict[str, int] | None:
        """None if the group has no coordinator that is ready."""
        if not (coordinator := await self.coordinator(group)):
            return None
        groups = [{"GroupId": group, "Topics": None}]
        found = (await self.ask(coordinator, "OffsetFetch", 8, Groups=groups))["Groups"][0]
        offsets = {
            f"{topic['Name']}/{each['PartitionIndex']}": each["CommittedOffset"]
            for topic in found["Topics"]
            for each in topic["Partitions"]
        }
        return None if found["ErrorCode"] else offsets

    async def read(self, partition: str) -> list[str] | None:
        """The names of the readable records, or None if the partition cannot be read."""
        first, leader = await self.list_offset(partition, EARLIEST), self.stage.leader(partition)
        if first is None or not leader:
            return None
        topic, index = split(partition)
        names: list[str] = []
        while True:
            wanted = {"Partition": index, "FetchOffset": first, "PartitionMaxBytes": 1 << 24}
            topics = [{"Topic": topic, "Partitions": [wanted]}]
            response = await self.ask(leader, "Fetch", 12, Topics=topics)
            found = response["Responses"][0]["Partitions"][0]
            if found["ErrorCode"] == OFFSET_OUT_OF_RANGE:  # retention has run meanwhile
                return await self.read(partition)
            if found["ErrorCode"]:
                return None
            records = [record for record in records_in(found["Records"]) if record[0] >= first]
            if not records:
                return names
            names += [name for _, name in records]
            first = records[-1][0] + 1
