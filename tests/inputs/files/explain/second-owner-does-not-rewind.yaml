scenario: second-owner-does-not-rewind
title: Second owner does not rewind
seed: 34271631
cluster:
  brokers: 2
  version: "4.2"
  config: {min.insync.replicas: 2, offsets.topic.segment.bytes: 1KiB, log.cleaner.backoff.ms: 500, log.cleaner.min.cleanable.ratio: 0.1, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 1]]}
    results: {partitions: 2, replication.factor: 2}
clients:
  shop:
    producer: {compression.type: snappy, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 50ms, value: "order {n}", wait: true}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 7000}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: 3}, takes: 59ms, abort: 1, on.abort: continue}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {delay: 31s}}
expect: {}
