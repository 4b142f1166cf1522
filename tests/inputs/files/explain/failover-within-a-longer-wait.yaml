scenario: failover-within-a-longer-wait
title: Failover within a longer wait
seed: 38439822
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, auto.leader.rebalance.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  disk: memory
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 38, every: 10ms, key: all, partition: 2, size: 2KiB}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 500ms, sink: {sqlite: payments, inbox: check-first}}
faults:
  - {at: 1000ms, do: {scale: {client: billing, instances: 5}}}
  - {at: 71ms, do: {elect: {partition: orders/2, leader: "follower(orders/2, 1)"}}}
  - {when: {group.rebalanced: {}}, do: {pause: "leader(orders/2)"}, for: 45841ms}
  - {at: 357ms, do: {power-loss: controller()}, for: 16626ms}
  - {at: 5357ms, do: {isolate: controller()}, for: 11626ms}
expect: {}
