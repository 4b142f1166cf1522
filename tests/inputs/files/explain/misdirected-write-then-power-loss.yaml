scenario: misdirected-write-then-power-loss
title: Misdirected write then power loss
seed: 29939403
cluster:
  brokers: 3
  controllers: 4
  config: {offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replicas: [[1], [2], [3]]}
clients:
  shop:
    instances: 2
    send: {topic: orders, count: 65, every: 200ms, key: "customer-{n % 12}", size: 100B}
    database: {orders: {write: database-first}}
  web:
    send:
      - {topic: orders, count: 55, rate: 500/s, start: 200ms}
      - {topic: orders, count: 1, rate: 500/s, size: 100B}
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 20ms, commit: after}
faults:
  - {at: 4229ms, do: {disk.misdirect: {node: broker-2, nth: 3}}, for: 9577ms}
  - {at: 13806ms, do: {power-loss: broker-2}, for: 10ms}
  - {after: {producer.identified: {}, by: 1000ms}, do: {send: {client: shop-1, topic: orders, count: 17}}}
  - {at: 4864ms, do: {crash: controller()}, for: 5630ms}
expect: {}
