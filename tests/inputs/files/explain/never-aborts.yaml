scenario: never-aborts
title: A processor that never aborts reads aborted input
seed: 21359218
cluster:
  brokers: 5
  config: {replica.lag.time.max.ms: 1000, transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 5], [4, 5, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 160, every: 20ms, partition: 0, value: "order {n}", transaction: {records: 10, abort: 11}}
    on.failure: alarm
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 56ms, on.abort: continue}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.changed: {state: PrepareCommit}}, do: {power-loss: "coordinator(transaction shop-tx)"}, for: 1701ms}
expect: {}
