scenario: observer-behind-retention
title: A consumer that only polls falls behind retention, beside one that keeps up
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1, log.retention.check.interval.ms: 1s, log.initial.task.delay.ms: 0}
  topics: {orders: {partitions: 1, replication.factor: 3, config: {retention.ms: 5s, segment.ms: 2s}}}
clients:
  shop:
    send: {topic: orders, count: 40, start: 5s, every: 1s}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
  audit:
    consumer: {group.id: audit, auto.offset.reset: earliest}
    subscribe: orders
faults: [{at: 10s, do: {shutdown: audit}, for: 30s}]
expect: {guarantee: at-least-once}
