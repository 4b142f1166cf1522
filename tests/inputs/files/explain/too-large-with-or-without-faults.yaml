scenario: too-large-with-or-without-faults
title: Too large with or without faults
seed: 35826839
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, retries: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 18, every: 200ms, key: "customer-{n % 12}", partition: 0}
  web:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 206, every: 10ms, key: "customer-{n % 12}", size: 2KiB}
    on.failure: alarm
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    assign: [orders/0]
    process: {takes: 5ms, effect: charge}
faults:
  - {at: 1ms, do: {crash: any(broker)}, for: 1405ms}
expect: {}
