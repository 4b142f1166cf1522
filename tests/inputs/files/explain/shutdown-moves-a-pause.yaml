scenario: shutdown-moves-a-pause
title: Shutdown moves a pause
seed: 35499543
cluster:
  brokers: 2
  version: "4.2"
  config: {num.io.threads: 1, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
    payments: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
    mails: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]]}
    results: {partitions: 2, replication.factor: 2}
clients:
  shop:
    producer: {transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 160, every: 20ms, start: 200ms, key: "customer-{n % 12}", transaction: {records: 10, abort: 10}}
  web:
    instances: 3
    producer: {acks: 1, compression.type: snappy}
    send: {topic: mails, count: 48, every: 10ms, key: "{n}", value: "order {n}"}
    database: {mails: {write: outbox, relay.every: 1s}}
  app:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: payments, count: 45, rate: 500/s, start: 1000ms, size: 2KiB}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.max.wait.ms: 50, isolation.level: read_committed}
    subscribe: payments
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: 3}}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.begun: {}}, do: {shutdown: broker-2}, for: 75000ms}
  - {at: 1611ms, do: {disk.flush: broker-2}}
  - {when: {txn.ending: {}, nth: 5}, do: {pause: shop}, for: 16805ms}
expect: {}
