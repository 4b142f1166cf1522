scenario: former-leader-writes-a-pair-late
title: Former leader writes a pair late
seed: 30088425
cluster:
  brokers: 3
  version: "4.2"
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 5000, transactional.id: shop-tx}
    send:
      - {topic: orders, count: 30, every: 100ms, start: 1000ms, key: "customer-{n % 12}", size: 2KiB, transaction: {records: 5, abort: 3}}
      - {topic: orders, count: 211, rate: 500/s, key: "customer-{n % 12}", wait: true, transaction: {records: 50, abort: 1}}
    on.restart: next
  web:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send:
      - {topic: orders, count: 53, every: 50ms}
      - {topic: orders, count: 30, every: 50ms}
  app:
    producer: {acks: all, retries: 2, transactional.id: app-tx, transaction.timeout.ms: 8000}
    send: {topic: orders, count: 247, every: 1ms, start: 5000ms, key: "{n}", size: 100B, transaction: {records: 3}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, partition.assignment.strategy: cooperative-sticky, isolation.level: read_committed}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {when: {marker.appended: {role: leader}}, do: {pause: "coordinator(transaction app-tx)"}, for: 75000ms}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: lose}
  - {after: {record.polled: {}, by: 1000ms}, do: {power-loss: {node: "follower(orders/1)"}}, for: 1253ms}
expect: {}
