scenario: leader-paused-behind-a-dead-follower
title: Leader paused behind a dead follower
seed: 39460965
cluster:
  brokers: 3
  config: {log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 20ms, start: 200ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 500ms, commit: after}
  mailer:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {effect: charge}
  stats:
    instances: 4
    consumer: {group.id: stats, auto.offset.reset: earliest, check.crcs: false, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments}, commit: before}
faults:
  - {at: 1800ms, do: {power-loss: {node: "leader(orders/0)"}}, for: 45329ms}
  - {at: 2804ms, do: {pause: broker-2}, for: 5545ms}
expect: {}
