scenario: discarded-with-its-transaction
title: Discarded with its transaction
seed: 23115276
cluster:
  brokers: 5
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 4]], config: {segment.bytes: 1KiB}}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 5], [4, 5, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx, transaction.timeout.ms: 4000}
    send: {topic: orders, count: 292, every: 10ms, start: 5000ms, partition: 0, value: "order {n}"}
    on.restart: next
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: after}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 7000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: after, takes: 57ms, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 6228ms, do: {cut: [broker-2, broker-3]}, for: 17861ms}
  - {at: 14028ms, do: {isolate: broker-2}, for: 16671ms}
expect: {}
