scenario: marker-of-another-record
title: Marker of another record
seed: 29463654
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  topics:
    orders: {replicas: [[3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 5000, request.timeout.ms: 1500}
    send: {topic: orders, count: 141, every: 100ms, partition: 0, size: 100B, transaction: {records: 5}}
    on.restart: next
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: after}
  mailer:
    consumer: {group.id: mailer, check.crcs: false, group.protocol: consumer, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, effect: charge}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 500ms, commit: {when: after, every: 5}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, abort: 2}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 9872ms, do: {crash: broker-3}, for: 300ms}
  - {at: 9922ms, do: {wipe: broker-3}}
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}}, do: {answer: NOT_COORDINATOR}}
expect: {}
