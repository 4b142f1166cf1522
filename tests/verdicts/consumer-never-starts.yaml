# inconclusive
scenario: consumer-never-starts
title: The consumer has no instance
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], instances: 0, process: {effect: charge, commit: after}}
expect: {guarantee: at-least-once}
