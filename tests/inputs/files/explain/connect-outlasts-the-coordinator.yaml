scenario: connect-outlasts-the-coordinator
title: Connect outlasts the coordinator
seed: 35939182
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replicas: [[2], [3], [1]]}
clients:
  shop:
    send: {topic: orders, count: 57, rate: 500/s, start: 200ms, key: "customer-{n % 12}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)"}
faults:
  - {when: {partition.acquired: {}}, do: {partition: [[broker-1], [controller-1, broker-2, broker-3]]}, for: 578ms}
  - {when: {hw.advanced: {}}, do: {power-loss: {node: broker-1, keep: by-seed}}, for: 931ms}
  - {every: "exponential(2s)", to: 14919ms, do: {send: {client: shop, topic: orders, count: 18}}}
expect: {}
