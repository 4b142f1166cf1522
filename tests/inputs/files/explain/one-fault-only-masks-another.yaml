scenario: one-fault-only-masks-another
title: One fault only masks another
seed: 38797251
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]], config: {max.message.bytes: 1000B}}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    mails: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {linger.ms: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: mails, count: 135, every: 100ms, key: all, partition: 1, value: "order {n}"}
    on.restart: again
  web:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: payments, count: 50, every: 50ms, start: 1000ms, key: "customer-{n % 12}"}
      - {topic: payments, count: 31, key: all, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders, payments]
    process: {takes: 5ms, effect: charge, commit: never}
faults:
  - {after: {group.rebalanced: {}, by: 10ms}, do: {pause: shop}, for: 3014ms}
  - {at: 7890ms, do: {crash: broker-3}, for: 10ms}
  - {when: {message.sent: {api: FindCoordinator, kind: response, to: billing}}, do: {delay: 8276ms}}
  - {at: 2153ms, do: {cut: [controller(), standby(1)]}, for: 17796ms}
  - {at: 2153ms, do: {cut: [controller(), standby(2)]}, for: 17796ms}
  - {at: 2163ms, do: {create-topic: {topic: in-flight}}}
expect: {}
