scenario: transaction-waits-for-its-state-partition
title: A transaction cannot be aborted while its state partition has too few in-sync replicas
seed: 9341019
cluster:
  brokers: 2
  version: "4.2"
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2}
  cpu: none
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
    payments: {partitions: 2, replication.factor: 2, replicas: [[2, 1], [1, 2]]}
    mails: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    instances: 2
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send: {topic: orders, count: 316, rate: 500/s, key: "{n}", value: "order {n}", transaction: {records: 50, abort: 6}}
  web:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: web-tx}
    send: {topic: payments, count: 55, key: "{n}", transaction: {records: 5, abort: 10}}
    on.failure: stop
  app:
    producer: {retry.backoff.ms: 10, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: app-tx, transaction.timeout.ms: 6000}
    send: {topic: payments, count: 25, rate: 500/s, start: 1000ms, transaction: {records: 5}}
    on.failure: alarm
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, isolation.level: read_committed}
    subscribe: payments
    process: {sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, every: record}}
faults:
  - {at: 463ms, do: {crash: broker-1}, for: ever}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: response}, nth: 4}, do: {delay: 35s}}
expect: {guarantee: none}
