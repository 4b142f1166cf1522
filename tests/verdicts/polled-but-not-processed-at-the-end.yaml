# inconclusive
scenario: polled-but-not-processed-at-the-end
title: All is polled, little is processed when the run ends
duration: 10s
settle: none
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], start: 4s, process: {effect: charge, commit: after, takes: 1s}}
expect: {guarantee: at-least-once}
