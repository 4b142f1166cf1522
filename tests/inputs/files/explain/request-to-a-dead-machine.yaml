scenario: request-to-a-dead-machine
title: Request to a dead machine
seed: 48832120
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
    payments: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]], config: {min.insync.replicas: 2}}
clients:
  shop:
    producer: {acks: 1}
    send:
      - {topic: orders, count: 133, every: 100ms, partition: 0}
      - {topic: payments, count: 40, every: 50ms, size: 2KiB}
    on.failure: alarm
  web:
    producer: {acks: 0}
    send: {topic: payments, count: 56, every: 1000ms, start: 200ms, key: "{n}", size: 2KiB}
    on.failure: alarm
    on.restart: next
  billing:
    consumer: {group.id: billing, partition.assignment.strategy: sticky}
    assign: [orders/0]
    process: {effect: charge}
faults:
  - {at: 11166ms, do: {partition: [[broker-1], [controller-1, broker-2]]}, for: 46264ms}
  - {at: 8446ms, do: {power-loss: {node: broker-1, keep: none}}, for: 8627ms}
expect: {}
