scenario: expelled-member-with-auto-commit
title: librdkafka commits polled records, and an expelled member finishes them late
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 0}
  topics: {orders: {}}
clients:
  web:
    send: {topic: orders, count: 12, every: 10ms, key: all}
  billing:
    profile: librdkafka-1.8
    instances: 2
    consumer: {group.id: billing, max.poll.interval.ms: 5s}
    subscribe: orders
    process:
      fails: [{record: web/2, until: 8s}]
expect: {}
