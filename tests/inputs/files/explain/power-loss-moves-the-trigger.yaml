scenario: power-loss-moves-the-trigger
title: Power loss moves the trigger
seed: 22532539
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, transaction.state.log.num.partitions: 1}
  disk: hdd
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {min.insync.replicas: 1}}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 47, every: 100ms, key: all, partition: 2, value: "order {n}", wait: true, transaction: {records: 5, abort: 2}}
    on.failure: ignore
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, threads: {count: 2, by: partition}, effect: charge}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.instance.id: desk}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 31ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.begun: {}, nth: 6}, do: {power-loss: "coordinator(transaction shop-tx)"}, for: 75000ms}
  - {when: {record.processed: {}, nth: 5}, do: {crash: "owner(orders/2, billing)"}, for: 200ms}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 35s}}
expect: {}
