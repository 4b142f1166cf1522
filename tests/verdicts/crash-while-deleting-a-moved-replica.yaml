scenario: crash-while-deleting-a-moved-replica
title: Crash while deleting a moved replica
seed: 10359307
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[3, 1], [1, 2], [2, 3], [3, 1]]}
clients:
  shop:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send: {topic: orders, count: 128, every: 100ms, partition: 0}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)"}
faults:
  - {at: 1979ms, do: {crash-at: {node: broker-1, operation: 6, applied: part}}, for: 20299ms}
  - {at: 500ms, do: {isolate: controller-1}, for: 200ms}
  - {after: {message.sent: {api: AlterPartition, kind: response}, by: 1ms}, do: {power-loss: {node: controller-1, keep: by-seed}}, for: 44143ms}
  - {at: 1970ms, do: {reassign: {partition: orders/0, replicas: [2], throttle: 1MB/s}}}
  - {at: 4951ms, do: {power-loss: "leader(orders/0)"}, for: 10862ms}
expect: {guarantee: none}
