scenario: clock-step-ages-a-transaction
title: Clock step ages a transaction
seed: 39520141
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", transaction.state.log.num.partitions: 1, transaction.partition.verification.enable: false}
  topics:
    orders: {partitions: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {min.insync.replicas: 2}}
    mails: {partitions: 2, replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: java-3.0
    producer: {acks: all, compression.type: zstd, transactional.id: shop-tx}
    send:
      - {topic: payments, count: 160, every: 50ms, key: "customer-{n % 12}", value: "order {n}", wait: true, transaction: {records: 10, abort: 3}}
      - {topic: mails, count: 57, every: 10ms, size: 2KiB, transaction: {records: 10}}
    on.failure: resend
  web:
    producer: {acks: 0, compression.type: gzip}
    send: {topic: orders, count: 22, every: 50ms, start: 200ms, key: all}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.max.wait.ms: 50, group.instance.id: desk, isolation.level: read_committed}
    subscribe: payments
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx}
    subscribe: payments
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 56ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 849ms, do: {clock.skew: {node: broker-3, by: -95s}}, until: {leader.elected: {}}}
  - {at: 3464ms, do: {partition: [[broker-1], [controller-1, broker-2, broker-3]]}}
expect: {}
