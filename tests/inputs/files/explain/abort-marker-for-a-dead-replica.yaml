scenario: abort-marker-for-a-dead-replica
title: Abort marker for a dead replica
seed: 39363275
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 3, transaction.state.log.min.isr: 1}
  topics:
    orders: {partitions: 3, replicas: [[1], [2], [3]], config: {segment.bytes: 1KiB}}
    payments: {replication.factor: 3, replicas: [[1, 2, 3]]}
    mails: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send: {topic: payments, count: 41, every: 1ms, start: 5000ms, key: "customer-{n % 12}", value: "order {n}", transaction: {records: 50, abort: 1}}
  web:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: web-tx}
    send:
      - {topic: mails, count: 50, rate: 500/s, key: all, size: 100B, transaction: {records: 10}}
      - {topic: orders, count: 151, every: 1ms, size: 2KiB, transaction: {records: 3}}
  app:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: app-tx, transaction.timeout.ms: 3000}
    send: {topic: mails, count: 3, every: 100ms, start: 5000ms, key: "customer-{n % 12}", size: 100B, transaction: {records: 3}}
    on.restart: again
faults:
  - {at: 5012ms, do: {crash: broker-1}}
  - {at: 6687ms, do: {start: broker-1}}
  - {at: 5031ms, do: {crash: broker-2}, for: ever}
expect: {}
