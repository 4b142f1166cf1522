scenario: halt-during-a-doomed-attempt
title: Halt during a doomed attempt
seed: 38599206
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000}
  disk: nvme
  topics:
    orders: {partitions: 3, replicas: [[3], [1], [2]], config: {compression.type: uncompressed}}
clients:
  shop:
    instances: 2
    send: {topic: orders, count: 17, every: 500ms, key: "{n}", value: "order {n}"}
    database: {orders: {write: queue-first}}
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
faults:
  - {at: 4326ms, do: {shutdown: shop-2}, for: ever}
  - {at: 9526ms, do: {start: shop-2}}
  - {at: 2483ms, do: {disk.error: {node: broker-3, nth: 1, operation: sync}}, for: 8864ms}
  - {at: 1ms, do: {power-loss: broker-3}, for: ever}
  - {at: 882ms, do: {start: broker-3}}
  - {at: 6499ms, do: {reassign: {partition: orders/0, replicas: [2], throttle: 1MB/s}}}
expect: {}
