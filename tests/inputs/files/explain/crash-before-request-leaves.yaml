scenario: crash-before-request-leaves
title: A producer crashes before its request leaves
seed: 21116588
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.segment.bytes: 1KiB, log.cleaner.backoff.ms: 500, log.cleaner.min.cleanable.ratio: 0.1, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 3, replication.factor: 3, config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    profile: java-3.0
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 31, every: 100ms, start: 200ms, key: all, partition: 0, value: "order {n}"}
    database: {payments: {write: database-first}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, max.poll.interval.ms: 5000}
    subscribe: payments
    process: {effect: charge, commit: before}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, metadata.max.age.ms: 2000, group.protocol: consumer}
    subscribe: payments
    process: {effect: charge, commit: after}
faults:
  - {when: {row.written: {node: shop}, nth: 3}, do: {crash: shop}, for: 1161ms}
expect: {}
