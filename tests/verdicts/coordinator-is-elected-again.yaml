scenario: coordinator-is-elected-again
title: A transaction coordinator misses its replacement and is elected again
seed: 9425289
cluster:
  brokers: 3
  version: "4.2"
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {delivery.timeout.ms: 40s, transactional.id: shop-tx}
    send: {topic: orders, count: 50, every: 50ms, key: "customer-{n % 12}", value: "order {n}", wait: true, transaction: {records: 3}}
    on.failure: stop
  web:
    producer: {transactional.id: web-tx}
    send: {topic: orders, count: 29, every: 50ms, start: 5000ms, size: 2KiB, transaction: {records: 1, abort: 11}}
    on.restart: again
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: orders
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: 3}, takes: 27ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 1ms, do: {pause: web}, for: 9619ms}
  - {at: 1065ms, do: {cut: [broker-1, broker-2]}, for: 4953ms}
  - {at: 1634ms, do: {isolate: broker-1}, for: 4042ms}
  - {every: "uniform(1s, 5s)", to: 10719ms, do: {isolate: "leader(orders/0)"}, for: 46981ms}
expect: {guarantee: none}
