# inconclusive
scenario: blocked-by-a-failing-record
title: A record fails for ever, and the rest is never processed
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, fails: [{record: shop/3}]}}
expect: {guarantee: at-least-once}
