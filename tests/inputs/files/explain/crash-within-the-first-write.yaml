scenario: crash-within-the-first-write
title: Crash within the first write
seed: 33616951
cluster:
  brokers: 1
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4}
    payments: {partitions: 4, replicas: [[1], [1], [1], [1]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send: {topic: orders, count: 60, every: 100ms, start: 1000ms, key: "customer-{n % 12}"}
  web:
    producer: {retries: 0}
    send:
      - {topic: orders, count: 44, every: 50ms, start: 5000ms, key: "{n}", size: 2KiB, wait: true}
      - {topic: orders, count: 16, every: 1000ms, size: 2KiB}
    on.failure: resend
  app:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 47, every: 50ms, key: "customer-{n % 12}", size: 2KiB}
    on.failure: stop
  billing:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    subscribe: [orders, payments]
    process: {sink: {sqlite: payments}, fails: [{record: shop/1, until: 16s}], on.error: park-key}
faults:
  - {at: 10935ms, do: {slow: {between: [controller-1, broker-1], bandwidth: 50KB/s}}, for: 15413ms}
  - {at: 1814ms, do: {crash-at: {node: "leader(orders/0)", operation: 3, applied: part}}, for: 15224ms}
  - {when: {record.processed: {}}, do: {pause: "owner(orders/0, billing)"}, for: 21050ms}
expect: {}
