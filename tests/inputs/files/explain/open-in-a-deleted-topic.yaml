scenario: open-in-a-deleted-topic
title: Open in a deleted topic
seed: 20879155
cluster:
  brokers: 3
  config: {message.max.bytes: 1000B, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send: {topic: orders, count: 7, every: 500ms, start: 1000ms, key: "customer-{n % 12}", partition: 3, value: "order {n}", transaction: {records: 3, abort: 1}}
  web:
    instances: 2
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: web-tx}
    send: {topic: orders, count: 50, rate: 500/s, key: all, transaction: {records: 3}}
  app:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: app-tx}
    send: {topic: orders, count: 28, every: 1000ms, key: all, value: "order {n}", wait: true}
    on.failure: alarm
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, group.protocol: consumer, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {effect: charge, commit: {when: after, every: record}}
  mailer:
    instances: 4
    consumer: {group.id: mailer, check.crcs: false, isolation.level: read_committed}
    subscribe: orders
    process: {commit: {when: before, every: record}}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 8000}
    subscribe: orders
    process: {emit: results, commit: in-transaction, effect: mail, on.abort: continue}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 2026ms, do: {crash: broker-1}, for: 1486ms}
  - {at: 4645ms, do: {crash: broker-2}, for: 2790ms}
  - {at: 8884ms, do: {crash: broker-3}, for: 2797ms}
  - {at: 3516ms, do: {delete-topic: orders}}
  - {at: 8401ms, do: {create-topic: {topic: orders}}}
expect: {}
