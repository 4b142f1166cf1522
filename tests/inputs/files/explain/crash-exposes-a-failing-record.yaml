scenario: crash-exposes-a-failing-record
title: Crash exposes a failing record
seed: 31764637
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: hdd
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 3]], config: {segment.bytes: 1KiB}}
    payments: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: payments, count: 57, every: 1ms, size: 100B}
      - {topic: payments, count: 23, every: 1ms, start: 1000ms, key: "customer-{n % 12}", size: 2KiB}
    on.failure: ignore
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: latest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: payments
    process: {takes: 100ms, effect: charge, fails: [{record: shop/5, until: 14s}], on.error: retry}
faults:
  - {at: 11ms, do: {one.of: [{crash: broker-1}, {pause: shop}]}, for: 46434ms}
expect: {}
