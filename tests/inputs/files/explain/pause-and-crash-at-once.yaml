scenario: pause-and-crash-at-once
title: Pause and crash at once
seed: 41075184
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  cpu: none
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 27, every: 500ms, partition: 0, size: 2KiB, transaction: {records: 10}}
  web:
    producer: {acks: 1, compression.type: lz4}
    send: {topic: orders, count: 15, rate: 500/s, value: "order {n}"}
  app:
    producer: {transactional.id: app-tx, transaction.timeout.ms: 3000}
    send: {topic: orders, count: 52, rate: 500/s, key: "customer-{n % 12}", size: 2KiB, transaction: {records: 1}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: after}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 47ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.opened: {role: leader}}, do: {shutdown: pipeline}, for: 552ms}
  - {when: {record.processed: {}, nth: 7}, do: {pause: "owner(orders/0, billing)"}, for: 49622ms}
  - {when: {record.processed: {}, nth: 16}, do: {crash: "owner(orders/0, billing)"}, for: 200ms}
expect: {}
