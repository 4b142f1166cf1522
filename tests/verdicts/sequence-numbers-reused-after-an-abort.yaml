scenario: sequence-numbers-reused-after-an-abort
title: Sequence numbers reused after an abort
seed: 10512404
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2,/data/3", transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, linger.ms: 50, transactional.id: shop-tx, transaction.timeout.ms: 8000, request.timeout.ms: 1500}
    send: {topic: orders, count: 12, every: 500ms, size: 2KiB, transaction: {records: 10}}
  web:
    producer: {transactional.id: web-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 6, start: 200ms, transaction: {records: 1}}
    on.failure: ignore
  app:
    producer: {linger.ms: 0, batch.size: 50B, transactional.id: app-tx, transaction.timeout.ms: 3000}
    send: {topic: orders, count: 77, start: 200ms, transaction: {records: 5}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
  stats:
    profile: java-3.0
    consumer: {group.id: stats, max.poll.records: 1, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, threads: {count: 2, by: partition}, effect: charge, commit: never}
faults:
  - {when: {message.sent: {api: Produce, kind: request}}, do: {answer: INVALID_RECORD}}
  - {at: 4150ms, do: {isolate: broker-2}, for: 200ms}
expect: {guarantee: none}
