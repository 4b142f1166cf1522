scenario: one-record-takes-twenty-minutes
title: One record takes 20 minutes
duration: 10s
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 3}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 3600000, max.poll.records: 1}, subscribe: [orders], process: {effect: charge, commit: after, takes: 20min}}
expect: {guarantee: none}
