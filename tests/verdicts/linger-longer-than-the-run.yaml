scenario: linger-longer-than-the-run
title: A long linger
duration: 10s
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 1}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
  slow: {producer: {linger.ms: 3600000}, send: {topic: orders, count: 2}}
expect: {guarantee: none}
