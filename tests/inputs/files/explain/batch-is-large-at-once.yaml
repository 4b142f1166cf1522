scenario: batch-is-large-at-once
title: Batch is large at once
seed: 46205212
cluster:
  brokers: 4
  version: "4.2"
  config: {log.index.interval.bytes: 100, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transaction.state.log.segment.bytes: 2KiB}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[4, 1], [1, 2], [2, 3], [3, 4]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {linger.ms: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx, transaction.timeout.ms: 5000}
    send: {topic: orders, count: 34, rate: 500/s, start: 200ms, key: "{n}", size: 100B, transaction: {records: 10, abort: 4}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, session.timeout.ms: 10s, isolation.level: read_committed}
    assign: [orders/0, orders/1, orders/2, orders/3]
    process: {takes: 500ms, effect: charge, commit: before}
  mailer:
    consumer: {group.id: mailer, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, commit: before}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 3000}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 17ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.begun: {}}, do: {pause: "coordinator(transaction pipeline-tx)"}, for: 1111ms}
  - {when: {txn.offset.stored: {}}, do: {pause: pipeline}, for: 2593ms}
  - {at: 218ms, do: {reassign: {partition: orders/3, replicas: [2, 1], throttle: 1MB/s}}}
expect: {}
