scenario: first-send-waits-for-metadata
title: First send waits for metadata
seed: 24155945
cluster:
  brokers: 4
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {replication.factor: 3}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1]]}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {linger.ms: 0, batch.size: 50B}
    send: {topic: orders, count: 59, every: 200ms, start: 5000ms, key: "customer-{n % 12}"}
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 100ms, commit: {when: after, every: record}}
faults:
  - {at: 19965ms, do: {shutdown: shop}}
  - {at: 27861ms, do: {start: shop}}
  - {at: 0ms, do: {isolate: broker-2}, for: ever}
  - {at: 16784ms, do: {heal: all}}
  - {at: 7219ms, do: {reassign: {partition: orders/0, replicas: [4, 3, 2], throttle: 20KB/s}}}
  - {at: 8728ms, do: {power-loss: "leader(orders/0)"}, for: 11945ms}
expect: {}
