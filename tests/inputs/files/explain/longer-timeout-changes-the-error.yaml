scenario: longer-timeout-changes-the-error
title: Longer timeout changes the error
seed: 37616132
cluster:
  brokers: 3
  controllers: 2
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  disk: memory
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]], config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {retries: 2, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 20ms, start: 200ms, key: "{n}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 524ms, do: {cut: [broker-2, broker-3]}, for: 18247ms}
  - {at: 524ms, do: {cut: [broker-2, broker-1]}, for: 17280ms}
  - {at: 8324ms, do: {isolate: broker-2}, for: 1256ms}
  - {at: 1372ms, do: {cut: [broker-2, broker-3]}, for: 610ms}
  - {at: 1672ms, do: {delay: {api: Fetch, kind: response, from: controller(), to: broker-1, by: 1716ms}}, for: 1816ms}
  - {at: 1672ms, do: {elect: {partition: orders/1, leader: broker-3}}}
  - {at: 1932ms, do: {hold: {api: Fetch, kind: response, from: controller(), to: broker-3}}, for: 2719ms}
  - {at: 1932ms, do: {elect: {partition: orders/1}}}
  - {at: 715ms, do: {isolate: controller()}, for: 1120ms}
expect: {}
