scenario: topic-goes-after-an-abort
title: Topic goes after an abort
seed: 43555815
cluster:
  brokers: 3
  version: "4.2"
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 6, every: 1000ms, key: "customer-{n % 12}", partition: 1, size: 2KiB}
    database: {orders: {write: outbox, relay.every: 1s}}
  web:
    producer: {retry.backoff.ms: 10, transactional.id: web-tx}
    send: {topic: orders, count: 91, every: 1ms, key: "customer-{n % 12}", value: "order {n}", wait: true, transaction: {records: 5, abort: 16}}
    on.restart: next
  app:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 1, key: "{n}", size: 2KiB}
      - {topic: orders, count: 15, every: 10ms, size: 2KiB}
    database: {orders: {write: outbox, relay.every: 20ms, rollback: [app/3]}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer, isolation.level: read_committed}
    subscribe: orders
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 2000}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 3ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 1130ms, do: {shutdown: broker-1}, for: 2364ms}
  - {at: 5671ms, do: {shutdown: broker-2}, for: 2007ms}
  - {at: 8843ms, do: {shutdown: broker-3}, for: 1852ms}
  - {when: {txn.changed: {state: Ongoing}}, do: {shutdown: pipeline-1}, for: 75000ms}
  - {at: 10242ms, do: {delete-topic: orders}}
  - {at: 16946ms, do: {create-topic: {topic: orders}}}
expect: {}
