scenario: reassignment-shifts-the-timing
title: Reassignment shifts the timing
seed: 20842499
cluster:
  brokers: 3
  config: {log.segment.bytes: 2KiB, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    producer: {acks: all, max.block.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 98, every: 100ms, start: 1000ms, key: "{n}", value: "order {n}"}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 17}, do: lose}
  - {at: 5032ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-3, by: 1379ms}}, for: 1479ms}
  - {at: 5032ms, do: {elect: {partition: orders/0, leader: broker-2}}}
  - {at: 5088ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 2088ms}
  - {at: 5088ms, do: {elect: {partition: orders/0}}}
  - {at: 3530ms, do: {cut: [broker-1, broker-2]}, for: 3961ms}
  - {at: 3530ms, do: {cut: [broker-1, broker-3]}, for: 6570ms}
  - {at: 5330ms, do: {power-loss: broker-1}, for: 51859ms}
  - {at: 3260ms, do: {reassign: {partition: orders/0, replicas: [1, 3, 2], throttle: 1MB/s}}}
  - {at: 3263ms, do: {reassign: {partition: orders/0, replicas: [2, 3, 1], throttle: 20KB/s}}}
expect: {}
