scenario: deleted-before-the-first-poll
title: Deleted before the first poll
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.retention.ms: 3000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {send: {topic: orders, count: 40, every: 500ms}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge, commit: after}
faults:
  - {at: 1s, do: {pause: billing}, for: 10s}
expect: {guarantee: at-least-once}
