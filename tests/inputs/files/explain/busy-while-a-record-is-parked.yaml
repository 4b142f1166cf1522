scenario: busy-while-a-record-is-parked
title: Busy while a record is parked
seed: 35766188
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {max.block.ms: 2000}
    send: {topic: orders, count: 159, every: 100ms, start: 5000ms, partition: 1, size: 2KiB}
    database: {orders: {write: database-first}}
    on.failure: stop
  web:
    producer: {retry.backoff.ms: 10}
    send: {topic: orders, count: 282, every: 10ms, start: 200ms, key: "{n}", size: 2KiB}
  app:
    instances: 3
    producer: {acks: 0, retry.backoff.ms: 10}
    send: {topic: orders, count: 29, every: 1ms, start: 1000ms, key: "customer-{n % 12}"}
  billing:
    instances: 2
    consumer: {group.id: billing}
    subscribe: orders
    process: {takes: 500ms, fails: [{record: web/1, until: 8s}], on.error: park-key}
faults:
  - {at: 3889ms, do: {crash: "coordinator(group billing)"}, for: 42044ms}
expect: {}
