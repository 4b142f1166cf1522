scenario: prefetched-before-a-pause
title: Prefetched before a pause
seed: 38082014
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 3}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 30, every: 50ms, start: 5000ms, partition: 0, size: 100B}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 20ms, commit: {when: before, every: record}}
faults:
  - {at: 5351ms, do: {cut: [broker-1, broker-2]}, for: 10799ms}
  - {at: 5947ms, do: {isolate: broker-1}, for: 1224ms}
  - {when: {record.processed: {}, nth: 3}, do: {pause: "owner(orders/0, billing)"}, for: 14704ms}
expect: {}
