scenario: paused-coordinator-reports-its-first-change
title: A paused coordinator reports its first change long after it was replaced
# The producer epoch has not gone back.
seed: 9111516
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3, transaction.state.log.min.isr: 1}
  disk: hdd
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 0}
    send:
      - {topic: orders, count: 158, every: 100ms}
      - {topic: orders, count: 20, every: 1000ms, key: "customer-{n % 12}", value: "order {n}"}
  web:
    producer: {metadata.max.age.ms: 2000, transactional.id: web-tx, transaction.timeout.ms: 7000}
    send: {topic: orders, count: 41, rate: 500/s, key: "customer-{n % 12}", size: 2KiB, transaction: {records: 50, abort: 1}}
  app:
    producer: {linger.ms: 0, transactional.id: app-tx, transaction.timeout.ms: 7000, request.timeout.ms: 1500}
    send: {topic: orders, count: 51, every: 1000ms, size: 2KiB, transaction: {records: 3}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: {when: after, async: true}}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 6000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {partition.acquired: {}}, do: {pause: "leader(orders/2)"}, for: 45434ms}
expect: {guarantee: none}
