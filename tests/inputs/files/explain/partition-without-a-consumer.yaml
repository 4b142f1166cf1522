scenario: partition-without-a-consumer
title: Partition without a consumer
seed: 26025250
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 138, every: 50ms, start: 1000ms, partition: 1, value: "order {n}"}
    database: {orders: {write: queue-first}}
  web:
    producer: {max.block.ms: 2000}
    send: {topic: orders, count: 277, rate: 500/s}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {effect: charge}
faults:
  - {at: 13562ms, do: {add-partitions: {topic: orders, to: 5}}}
expect: {}
