scenario: lost-in-the-buffer-before-the-abort
title: Lost in the buffer before the abort
seed: 35391737
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.state.log.min.isr: 1}
  topics:
    orders: {partitions: 2}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 124, every: 100ms, partition: 0, size: 2KiB, transaction: {records: 1}}
    on.failure: ignore
  web:
    producer: {transactional.id: web-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 27, every: 100ms, key: "customer-{n % 12}", size: 2KiB}
    on.failure: alarm
  app:
    profile: java-3.0
    producer: {acks: all, enable.idempotence: false}
    send: {topic: orders, count: 48, every: 1000ms, start: 5000ms, key: all, value: "order {n}"}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: auto, takes: 45ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.opened: {role: leader}}, do: {power-loss: web}, for: 75000ms}
expect: {}
