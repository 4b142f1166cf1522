scenario: coordinator-cannot-verify
title: Coordinator cannot verify
seed: 22335543
cluster:
  brokers: 2
  version: "4.2"
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1}
  disk: none
  topics:
    orders: {replication.factor: 2}
    results: {partitions: 2, replication.factor: 2}
clients:
  shop:
    profile: librdkafka-1.8
    instances: 2
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 31, every: 500ms, start: 200ms, key: all, partition: 0, size: 100B, transaction: {records: 2}}
  web:
    producer: {acks: 1}
    send: {topic: orders, count: 27, rate: 500/s, start: 1000ms}
    on.restart: again
  app:
    producer: {acks: all, linger.ms: 0, transactional.id: app-tx}
    send: {topic: orders, count: 55, transaction: {records: 50}}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, threads: {count: 4, by: key}, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, effect: charge}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 57ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 1ms, do: {disk.stall: {node: broker-2}}, for: ever}
expect: {}
