scenario: leader-crashes-after-follower
title: Leader crashes after follower
seed: 27988240
cluster:
  brokers: 3
  controllers: 3
  config: {offsets.topic.segment.bytes: 1KiB, log.cleaner.backoff.ms: 500, log.cleaner.min.cleanable.ratio: 0.1, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {retry.backoff.ms: 10, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 160, every: 20ms, value: "order {n}"}
      - {topic: orders, count: 45, every: 1ms, start: 1000ms, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 20ms, effect: charge}
faults:
  - {at: 1387ms, do: {crash: broker-2}, for: 9299ms}
  - {at: 1437ms, do: {wipe: broker-2}}
  - {at: 1580ms, do: {crash: broker-3}, for: 1081ms}
  - {at: 1630ms, do: {wipe: broker-3}}
  - {when: {message.delivered: {api: FindCoordinator, kind: request, from: billing}}, do: {lose: {notice: silence}}}
  - {at: 703ms, do: {power-loss: [controller(), standby(1)]}, for: 14240ms}
expect: {}
