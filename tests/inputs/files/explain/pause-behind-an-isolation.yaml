scenario: pause-behind-an-isolation
title: Pause behind an isolation
seed: 36560466
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 2}
  disk: memory
  topics:
    orders: {partitions: 2, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send: {topic: payments, count: 43, every: 100ms, start: 200ms, partition: 2}
    database: {payments: {write: queue-first}}
  web:
    send: {topic: orders, count: 87, rate: 500/s, start: 1000ms, size: 2KiB}
    on.failure: stop
  billing:
    profile: librdkafka-1.8
    assign: [payments/0]
    process: {takes: 20ms, effect: charge}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: payments
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: never}
faults:
  - {at: 0ms, do: {isolate: any(broker)}}
  - {at: 1032ms, do: {pause: any(broker)}}
expect: {}
