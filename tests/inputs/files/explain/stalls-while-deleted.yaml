scenario: stalls-while-deleted
title: Stalls while deleted
seed: 21058945
cluster:
  brokers: 3
  config: {auto.create.topics.enable: false, offsets.topic.num.partitions: 3}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replicas: [[2], [3]]}
clients:
  shop:
    producer: {acks: all, compression.type: zstd}
    send:
      - {topic: orders, count: 44, every: 100ms, start: 200ms, size: 100B}
      - {topic: orders, count: 56, every: 1000ms, key: "customer-{n % 12}", wait: true}
faults:
  - {at: 1602ms, do: {crash-at: {node: broker-3, operation: 1, applied: none}}, for: 21601ms}
  - {at: 0ms, do: {hold: {api: InitProducerId, kind: response, to: shop}}, for: 10400ms}
  - {at: 7353ms, do: {delete-topic: orders}}
  - {at: 15227ms, do: {create-topic: {topic: orders}}}
expect: {}
