scenario: assignment-of-a-deleted-topic
title: A member gets a deleted topic, and another member gets its successor
# The two topics have the same name, so this looked like two owners of one partition.
seed: 7007256
cluster:
  version: "4.4"
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {retry.backoff.ms: 10}
    send: {topic: orders, count: 4, every: 1ms, start: 200ms, key: "customer-{n % 12}", partition: 1, size: 2KiB}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1, group.protocol: consumer}
    subscribe: orders
    process: {takes: 5ms, sink: {sqlite: payments}, commit: after}
faults:
  - {at: 200ms, do: {delete-topic: orders}}
expect: {guarantee: none}
