scenario: audit-asks-a-broker-with-the-old-topic
title: A broker never learns that a topic was re-created
seed: 10045430
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 13, every: 500ms, partition: 1, size: 100B}
    database: {orders: {write: outbox}}
    on.failure: resend
  web:
    send: {topic: orders, count: 18, every: 50ms, size: 2KiB}
  billing:
    consumer: {group.id: billing, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 500ms, threads: {count: 2, by: partition}, commit: before}
faults:
  - {at: 2369ms, do: {one-way: {from: controller-1, to: broker-2}}, for: ever}
  - {at: 4782ms, do: {delete-topic: orders}}
  - {at: 2868ms, do: {disk.flush: broker-3}}
expect: {guarantee: none}
