"""On Apache Kafka, librdkafka stalls if its coordinator moves just before its first OffsetFetch.

So the NOT_COORDINATOR that `crash-test` injects there is real, and so is the stall that it reports.
If this fails because the library recovers, `crash-test` no longer needs to restart it.

usage: moved_coordinator.py JARS, with a Python that has confluent-kafka
"""

import sys
import time
from pathlib import Path

from confluent_kafka import Consumer, ElectionType, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from rig.clusters import Kafka, wait_until

OFFSETS = "__consumer_offsets"


def polled_after_the_move(cluster):
    servers = {"bootstrap.servers": ",".join(f"127.0.0.1:{p}" for p in cluster.ports.values())}
    admin = AdminClient(servers)
    admin.create_topics([NewTopic("orders", 1, 3)])["orders"].result()
    producer = Producer(servers)
    producer.produce("orders", b"order-1")
    producer.flush()
    Consumer(servers | {"group.id": "first"}).committed([TopicPartition("orders", 0)], 60)

    def state():
        return admin.list_topics(OFFSETS, 30).topics[OFFSETS].partitions[0]

    preferred = state().leader
    cluster.stop_broker(preferred)
    cluster.start_broker(preferred)
    wait_until("the preferred replica is in sync", lambda: len(state().isrs) == 3, 90)

    def move(*_):
        admin.elect_leaders(ElectionType.PREFERRED, [TopicPartition(OFFSETS, 0)]).result()
        wait_until("the coordinator has moved", lambda: state().leader == preferred)
        time.sleep(1)

    # A heartbeat would notice the move first.
    own = {"group.id": "billing", "auto.offset.reset": "earliest", "heartbeat.interval.ms": 10000}
    consumer = Consumer(servers | own)
    consumer.subscribe(["orders"], on_assign=move)
    polled = [consumer.poll(1) for _ in range(60)]
    return [one.error().code() if one.error() else one.value() for one in polled if one is not None]


if __name__ == "__main__":
    settings = {"offsets.topic.num.partitions": "1", "auto.leader.rebalance.enable": "false"}
    with Kafka(Path(sys.argv[1]), settings) as kafka:
        results = polled_after_the_move(kafka)
    print("In a minute, poll returned", results)
    sys.exit(results != [KafkaError.NOT_COORDINATOR])
