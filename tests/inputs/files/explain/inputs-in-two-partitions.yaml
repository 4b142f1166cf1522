scenario: inputs-in-two-partitions
title: Inputs in two partitions
seed: 26345831
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, transaction.state.log.num.partitions: 1}
  disk: none
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {partitioner.ignore.keys: true}
    send:
      - {topic: orders, count: 79, every: 100ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 8, every: 1000ms, start: 5000ms, key: "{n}", size: 100B}
  web:
    producer: {transactional.id: web-tx, transaction.timeout.ms: 4000}
    send: {topic: orders, count: 39, every: 1000ms, start: 5000ms, key: "customer-{n % 12}", size: 2KiB, transaction: {records: 2, abort: 12}}
  app:
    profile: java-3.0
    producer: {transactional.id: app-tx}
    send: {topic: orders, count: 37, start: 5000ms, size: 2KiB, transaction: {records: 2}}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 2000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 58ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {batch.acknowledged: {}}, do: {cut: [controller-1, broker-2]}, for: 3881ms}
  - {when: {txn.begun: {}}, do: {isolate: app}, for: 10ms}
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}}, do: {delay: 31s}}
expect: {}
