scenario: rolled-back-and-compacted
title: Rolled back and compacted
seed: 26152602
cluster:
  brokers: 2
  config: {compression.type: zstd, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 2, config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: all, buffer.memory: 32KiB, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 12, every: 100ms, key: all, partition: 0, size: 100B}
    database: {orders: {write: queue-first, rollback: [shop/7]}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
faults:
  - {when: {message.sent: {api: Fetch, kind: response}, nth: 2}, do: {lose: {notice: silence}}}
  - {at: 5648ms, do: {isolate: "leader(orders/0)"}, for: ever}
  - {at: 14372ms, do: {heal: all}}
  - {at: 896ms, do: {power-loss: {node: "leader(orders/0)", torn: {partition: orders/0, at: 77%}}}, for: 1914ms}
expect: {}
