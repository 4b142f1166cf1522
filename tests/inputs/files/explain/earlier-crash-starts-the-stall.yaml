scenario: earlier-crash-starts-the-stall
title: Earlier crash starts the stall
seed: 36659364
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2"}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[3, 1], [1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 29, every: 500ms, key: "{n}", size: 2KiB}
  web:
    producer: {compression.type: gzip}
    send: {topic: orders, count: 25, every: 50ms, start: 200ms, size: 100B}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: latest, group.instance.id: desk}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: {when: after, every: 5}}
faults:
  - {at: 7365ms, do: {cut: [broker-1, broker-2]}, for: 11381ms}
  - {at: 7507ms, do: {crash: broker-1}, for: 200ms}
  - {at: 1778ms, do: {cut: [broker-1, broker-2]}, for: 12078ms}
  - {at: 2396ms, do: {crash: broker-1}, for: 200ms}
  - {at: 2179ms, do: {power-loss: controller()}, for: 1335ms}
expect: {}
