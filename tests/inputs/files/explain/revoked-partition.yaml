scenario: revoked-partition
title: A consumer gives up a partition
seed: 29464975
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  disk: nvme
  topics:
    orders: {partitions: 4}
    payments: {partitions: 2, replicas: [[3], [1]]}
clients:
  shop:
    producer: {compression.type: snappy}
    send: {topic: payments, count: 135, every: 100ms, start: 5000ms, partition: 1}
    on.failure: stop
  web:
    producer: {partitioner.ignore.keys: true}
    send: {topic: payments, count: 27, every: 1000ms}
  app:
    send: {topic: orders, count: 24, every: 50ms, key: "customer-{n % 12}"}
    database: {orders: {write: database-first}}
    on.restart: again
  billing:
    instances: 2
    consumer: {group.id: billing, max.poll.records: 1}
    subscribe: payments
    process: {takes: 1ms, effect: charge, commit: {when: after, every: record}}
  mailer:
    profile: java-3.0
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
faults:
  - {at: 5114ms, do: {shutdown: "coordinator(group billing)"}, for: 200ms}
expect: {}
