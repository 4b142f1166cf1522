scenario: isolated-leader-crashes
title: Isolated leader crashes
seed: 27712827
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 29, every: 10ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
    database: {orders: {write: outbox}}
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {threads: {count: 4, by: key}, effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 1053ms, do: {cut: [broker-3, broker-1]}, for: 17905ms}
  - {at: 1053ms, do: {cut: [broker-3, broker-2]}, for: 19488ms}
  - {at: 8853ms, do: {isolate: broker-3}, for: 10ms}
  - {at: 1096ms, do: {cut: [broker-3, broker-1]}, for: 18530ms}
  - {at: 8896ms, do: {crash: broker-3}, for: 57824ms}
expect: {}
