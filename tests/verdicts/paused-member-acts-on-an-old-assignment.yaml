scenario: paused-member-acts-on-an-old-assignment
title: Paused member acts on an old assignment
seed: 910332
cluster:
  brokers: 3
  config: {log.index.interval.bytes: 100, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2,/data/3"}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    send: {topic: payments, count: 57, every: 10ms, start: 5000ms, partition: 2}
    on.restart: again
  web:
    instances: 2
    producer: {acks: 0}
    send: {topic: payments, count: 60, every: 50ms, start: 5000ms, key: "customer-{n % 12}", value: "order {n}", wait: true}
  app:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 232, start: 200ms, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: payments
    process: {effect: charge, fails: [{record: shop/2, until: 14s}], on.error: retry, commit: never}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: cooperative-sticky}
    subscribe: payments
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: never}
faults:
  - {at: 5289ms, do: {scale: {client: billing, instances: 2}}}
  - {when: {group.rebalanced: {}}, do: {pause: billing}}
  - {when: {record.processed: {}, nth: 48}, do: {one.of: [{crash: broker-2}, {pause: shop}]}, for: 41916ms}
expect: {}
