scenario: long-session-only-postpones
title: Long session only postpones
seed: 47083209
cluster:
  brokers: 3
  version: "4.2"
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {partitions: 2, replicas: [[1], [2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {compression.type: zstd, transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 50, every: 200ms, key: "customer-{n % 12}", value: "order {n}", transaction: {records: 10}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 6000}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 56ms, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 2040ms, do: {power-loss: {node: broker-2}}, for: ever}
  - {when: {message.sent: {api: Fetch, kind: response}, nth: 13}, do: {send: {client: shop, topic: orders, count: 18}}}
  - {when: {txn.offset.stored: {}}, do: {crash: pipeline}, for: 4269ms}
expect: {}
