scenario: quick-rejections-in-a-loop
title: Quick rejections in a loop
seed: 33282862
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  disk: memory
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 54, every: 1000ms}
  web:
    profile: librdkafka-2.0
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 354, every: 1ms, start: 1000ms, key: "customer-{n % 12}", size: 2KiB}
    database: {orders: {write: queue-first}}
    on.failure: alarm
  app:
    producer: {batch.size: 200B, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 35}
    on.restart: again
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: payments
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 20336ms, do: {disk.full: {node: broker-2}}, for: 15825ms}
  - {at: 16335ms, do: {cut: [broker-2, broker-3]}, for: 13522ms}
  - {at: 18135ms, do: {isolate: broker-2}, for: 28759ms}
expect: {}
