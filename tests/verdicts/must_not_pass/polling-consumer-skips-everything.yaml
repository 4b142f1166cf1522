# at-least-once violated; lost-delivery 10
scenario: polling-consumer-skips-everything
title: Polling consumer skips everything
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: latest}, subscribe: [orders], start: 5s}
faults: []
expect: {guarantee: at-least-once}
