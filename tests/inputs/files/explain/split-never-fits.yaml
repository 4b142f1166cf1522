scenario: split-never-fits
title: Split never fits
seed: 23312027
cluster:
  brokers: 3
  config: {message.max.bytes: 1000B, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 3], [3, 1], [1, 2]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: 0, linger.ms: 0, batch.size: 50B, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 128, every: 100ms, value: "order {n}"}
    database: {orders: {write: database-first}}
    on.restart: resend
  web:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 139, every: 1ms, size: 100B}
      - {topic: orders, count: 60, rate: 500/s, start: 5000ms, key: "customer-{n % 12}", value: "order {n}"}
  app:
    producer: {buffer.memory: 32KiB, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 19, every: 100ms, key: "{n}", size: 100B}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders, payments]
    process: {takes: 500ms, commit: after}
expect: {}
