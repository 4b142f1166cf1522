scenario: transaction-outlasts-an-outage
title: Transaction outlasts an outage
seed: 33523669
cluster:
  brokers: 1
  features: {transaction.version: 1}
  config: {compression.type: zstd, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta, transaction.state.log.num.partitions: 1, transaction.state.log.segment.bytes: 2KiB, transaction.partition.verification.enable: false}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]], config: {compression.type: uncompressed}}
    payments: {partitions: 2, replicas: [[1], [1]]}
    mails: {partitions: 4, replicas: [[1], [1], [1], [1]]}
    results: {partitions: 2, replication.factor: 1}
clients:
  shop:
    producer: {batch.size: 200B, transactional.id: shop-tx, transaction.timeout.ms: 7000, request.timeout.ms: 1500}
    send: {topic: payments, count: 93, every: 100ms, partition: 1, size: 2KiB, transaction: {records: 1}}
    on.restart: again
  web:
    producer: {transactional.id: web-tx}
    send:
      - {topic: mails, count: 54, every: 1000ms, start: 200ms, value: "order {n}"}
      - {topic: mails, count: 13, every: 50ms, start: 200ms, key: "{n}", transaction: {records: 1, abort: 1, end: never}}
    on.failure: stop
  app:
    producer: {transactional.id: app-tx}
    send: {topic: mails, count: 390, every: 1ms, key: all, transaction: {records: 3}}
  billing:
    instances: 3
    consumer: {group.id: billing}
    subscribe: payments
    process: {takes: "uniform(1ms, 50ms)", sink: {sqlite: payments, inbox: check-first}, commit: {when: after, upto: highest}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 500ms}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx}
    subscribe: payments
    process: {emit: results, commit: auto, on.abort: continue}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 1ms, do: {power-loss: broker-1}, for: ever}
  - {at: 9463ms, do: {wipe: broker-1}}
  - {at: 9473ms, do: {start: broker-1}}
  - {when: {txn.opened: {role: leader}}, do: {power-loss: web}, for: 927ms}
expect: {}
