scenario: high-watermark-of-a-replaced-leader
title: A replaced leader advances its high watermark, and leads again later
seed: 3551
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]]}
    payments: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]]}
    mails: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]], config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {max.block.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 44, every: 100ms, start: 5000ms, key: "{n}", size: 100B}
  web:
    profile: librdkafka-2.0
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 60, every: 1000ms, size: 2KiB}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
  - {at: 6431ms, do: {shutdown: broker-1}, for: 1145ms}
  - {at: 9116ms, do: {shutdown: broker-2}, for: 2246ms}
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 2}, do: {hold: {}}, for: 11247ms}
expect: {guarantee: none}
