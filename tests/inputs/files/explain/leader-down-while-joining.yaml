scenario: leader-down-while-joining
title: Leader down while joining
seed: 40102186
cluster:
  brokers: 4
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[4, 1, 2], [1, 2, 3], [2, 3, 4]]}
    payments: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 3], [3, 4]]}
clients:
  shop:
    instances: 3
    send: {topic: orders, count: 20, every: 100ms, start: 1000ms, key: all, partition: 1, size: 2KiB}
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: {when: stored, rescan: true}}
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 500ms, fails: [{record: shop-1/4, until: 8s}], on.error: park-key, commit: {when: after, upto: highest}}
  stats:
    consumer: {group.id: stats}
    subscribe: orders
faults:
  - {at: 1630ms, do: {disk.error: {node: broker-1, nth: 1, operation: write}}, for: 19746ms}
expect: {}
