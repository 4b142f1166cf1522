scenario: intercepted-then-duplicated
title: An intercepted request precedes a real duplicate
seed: 28812381
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {linger.ms: 50, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 45, start: 5000ms, partition: 1}
    database: {orders: {write: database-first}}
  web:
    profile: librdkafka-1.8
    instances: 3
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 31, every: 1000ms, wait: true}
    on.failure: ignore
faults:
  - {when: {batch.acknowledged: {}}, do: {power-loss: {node: any(broker)}}, for: 8311ms}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {answer: REQUEST_TIMED_OUT}}
  - {every: "uniform(1s, 5s)", to: 13061ms, do: {crash: web-3}, for: 9193ms}
expect: {}
