scenario: only-broker-halts
title: Only broker halts
seed: 36306576
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
clients:
  shop:
    instances: 2
    send: {topic: orders, count: 22, every: 200ms, start: 1000ms, partition: 1, size: 2KiB}
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: after}
faults:
  - {at: 3179ms, do: {crash: shop-1}, for: 200ms}
  - {at: 2456ms, do: {disk.error: {node: broker-1, nth: 1, operation: sync}}, for: 15621ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop-1}, nth: 2}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
