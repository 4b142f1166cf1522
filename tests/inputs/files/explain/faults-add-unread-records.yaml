scenario: faults-add-unread-records
title: Faults add unread records
seed: 22251823
cluster:
  brokers: 5
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 160, every: 50ms, key: "customer-{n % 12}", size: 100B}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {commit: after}
faults:
  - {at: 2311ms, do: {disk.error: {node: "follower(orders/1, 1)", nth: 1, operation: sync}}, for: 6010ms}
  - {at: 2085ms, do: {reassign: {partition: orders/1, replicas: [1, 2, 4]}}}
expect: {}
