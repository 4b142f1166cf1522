scenario: slow-transaction
title: A transaction times out with or without the power loss
seed: 27460943
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  disk: memory
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 58, every: 1ms, key: all, partition: 0}
    database: {orders: {write: database-first}}
  web:
    producer: {linger.ms: 0, transactional.id: web-tx, transaction.timeout.ms: 8000}
    send: {topic: orders, count: 12, every: 1000ms, key: all, size: 100B, transaction: {records: 50}}
  app:
    producer: {transactional.id: app-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 17, every: 1ms, key: all, size: 2KiB, transaction: {records: 3}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 1ms, fails: [{record: app/3, until: 6s}], on.error: retry}
faults:
  - {when: {message.sent: {api: SyncGroup, kind: request, from: billing}}, do: {power-loss: {node: "leader(orders/0)", keep: by-seed}}, for: 729ms}
  - {when: {marker.appended: {role: leader}}, do: {pause: app}, for: 9355ms}
expect: {}
