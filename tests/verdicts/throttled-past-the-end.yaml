scenario: throttled-past-the-end
title: A tiny consumer quota
duration: 20s
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 200, size: 10KB, every: 50ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 20000}, subscribe: [orders], quota: {consumer.byte.rate: 100B/s}, process: {effect: charge, commit: after}}
expect: {guarantee: none}
