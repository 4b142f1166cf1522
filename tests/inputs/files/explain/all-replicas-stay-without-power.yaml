scenario: all-replicas-stay-without-power
title: All replicas stay without power
seed: 20199
cluster:
  brokers: 2
  config: {group.initial.rebalance.delay.ms: 0}
  disk: none
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 2}
clients:
  shop:
    producer: {acks: 0, compression.type: gzip}
    send: {topic: orders, count: 15, every: 500ms, start: 200ms, size: 100B}
    database: {orders: {write: queue-first, rollback: [shop/7]}}
  web:
    profile: librdkafka-1.8
    producer: {retries: 2}
    send: {topic: orders, count: 39, every: 1000ms, start: 5000ms, size: 100B}
    on.failure: alarm
  app:
    send: {topic: orders, count: 47}
    database: {orders: {write: database-first}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {threads: 4, effect: charge, commit: never}
faults:
  - {after: {message.sent: {api: OffsetFetch, kind: response}, by: 1ms}, do: {cut: [broker-1, controller-1]}, for: 10405ms}
  - {every: "3s", to: 9504ms, do: {power-loss: {node: "leader(orders/1)"}}, for: ever}
expect: {}
