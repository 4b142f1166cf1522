# Since KIP-1263, a new partition is assigned only when the assignment interval has passed.
scenario: assignment-waits-for-interval
title: A partition is added soon after the last assignment
duration: 13s
settle: none
cluster:
  version: "4.4"
  brokers: 1
  config: {group.consumer.assignment.interval.ms: 15s}
  topics:
    orders: {partitions: 1, replication.factor: 1}
clients:
  shop:
    producer: {}
    send:
      - {topic: orders, count: 1, partition: 0, start: 5s}
      - {topic: orders, count: 1, partition: 1, start: 5500ms}
  billing:
    consumer: {group.id: g, group.protocol: consumer, auto.offset.reset: earliest}
    subscribe: [orders]
faults:
  - {at: 4s, do: {add-partitions: {topic: orders, to: 2}}}
expect: {polled: 1, waiting: 1}
variants:
  - name: no-interval
    title: The next heartbeat brings the partition
    set: {cluster.config: {group.consumer.assignment.interval.ms: 0}}
    expect: {polled: 2, waiting: 0}
