scenario: cuts-leave-no-majority
title: Cuts leave no majority
seed: 35712619
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {replica.lag.time.max.ms: 5000, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 2, replication.factor: 3, config: {min.insync.replicas: 2}}
clients:
  shop:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 77, every: 50ms, value: "order {n}"}
faults:
  - {when: {message.delivered: {api: Metadata, kind: response, to: shop}}, do: lose}
  - {when: {node.started: {}}, do: {crash: "leader(orders/2)"}, for: 200ms}
  - {at: 1176ms, do: {power-loss: {node: "follower(orders/2)", keep: none}}, for: 9657ms}
  - {at: 2644ms, do: {cut: [controller(), standby(1)]}, for: 18472ms}
  - {at: 2644ms, do: {cut: [controller(), standby(2)]}, for: 18472ms}
  - {at: 2654ms, do: {create-topic: {topic: in-flight}}}
expect: {}
