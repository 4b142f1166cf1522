scenario: last-commit-is-slow
title: Last commit is slow
seed: 34937058
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]]}
    payments: {replication.factor: 2, replicas: [[2, 1]]}
clients:
  shop:
    producer: {acks: 0, linger.ms: 0}
    send: {topic: orders, count: 11, every: 50ms, key: "{n}", partition: 3, value: "order {n}"}
    on.failure: resend
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 1ms, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 1975ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 3975ms, do: {reset-offsets: {group: billing, topic: orders, to: latest}}}
  - {at: 4975ms, do: {scale: {client: billing, instances: 2}}}
  - {at: 258ms, do: {one.of: [{crash: "leader(orders/3)"}, {pause: shop}]}, for: 4392ms}
expect: {}
