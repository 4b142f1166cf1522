# at-least-once violated; lost-effect 1
scenario: consumer-started-by-a-fault
title: Consumer started by a fault
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, fails: [{record: shop/3}], on.error: skip}, instances: 0}
faults: [{at: 1s, do: {start: billing}}]
expect: {guarantee: at-least-once}
