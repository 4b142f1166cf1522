# inconclusive
scenario: consumer-stops-at-a-bad-record
title: The only consumer stops at a bad record
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 200ms, start: 5s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, on.error: stop, fails: [{record: shop/3}]}}
expect: {guarantee: at-least-once}
