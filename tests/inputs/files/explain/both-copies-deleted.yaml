scenario: both-copies-deleted
title: Both copies deleted
seed: 20207121
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    producer: {compression.type: snappy}
    send: {topic: orders, count: 144, every: 100ms, size: 2KiB}
    on.restart: again
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, max.poll.interval.ms: 5000, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 5ms, effect: charge}
faults:
  - {when: {record.sent: {node: shop}, nth: 85}, do: {crash: shop}, for: 677ms}
expect: {}
