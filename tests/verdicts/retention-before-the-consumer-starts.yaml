# not-as-expected
scenario: retention-before-the-consumer-starts
title: Retention deletes everything before the consumer starts
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.retention.check.interval.ms: 1s}
  topics: {orders: {replication.factor: 3, config: {retention.ms: 5s, segment.ms: 1s}}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], start: 60s, process: {effect: charge, commit: after}}
expect: {guarantee: at-least-once}
