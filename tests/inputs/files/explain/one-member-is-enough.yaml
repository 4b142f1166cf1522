scenario: one-member-is-enough
title: One member is enough
seed: 33561418
cluster:
  brokers: 3
  controllers: 3
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 29, every: 1ms, partition: 2, size: 2KiB}
    database: {orders: {write: outbox, relay.every: 1s}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: latest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
  mailer:
    profile: librdkafka-2.0
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 5ms}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, check.crcs: false, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: "uniform(1ms, 50ms)", commit: {when: after, async: true}}
faults:
  - {at: 11ms, do: {power-loss: {node: broker-1, keep: none}}, until: {batch.retried: {}}}
  - {at: 3ms, do: {shutdown: standby(1)}, for: 4250ms}
expect: {}
