scenario: transaction-state-lost
title: Transaction state lost
seed: 27095609
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 160, every: 50ms, start: 200ms, partition: 2, transaction: {records: 3}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: check-first}}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 6000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.begun: {}}, do: {shutdown: "coordinator(transaction pipeline-tx-1)"}, for: 1530ms}
  - {when: {txn.changed: {state: Ongoing}}, do: {crash: pipeline-1}, for: 5533ms}
  - {at: 2997ms, do: {power-loss: [controller(), standby(1)]}, for: 9488ms}
expect: {}
