scenario: generation-ends-while-the-leader-waits
title: A group leader loses its generation while it waits for metadata
# It must rejoin instead of assigning partitions.
seed: 3764448
cluster:
  brokers: 1
  config: {replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  cpu: none
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
    payments: {partitions: 3, config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    producer: {acks: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 141, every: 100ms, start: 200ms, partition: 0, size: 100B}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: [orders, payments]
    process: {takes: 500ms, threads: {count: 2, by: partition}, sink: {sqlite: payments}}
faults:
  - {at: 5020ms, do: {disk.error: {node: broker-1, nth: 25, operation: write}}, for: 9929ms}
expect: {guarantee: none}
