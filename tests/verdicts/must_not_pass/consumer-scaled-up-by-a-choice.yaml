# at-least-once violated; lost-effect 1
scenario: consumer-scaled-up-by-a-choice
title: Consumer scaled up by a choice
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, fails: [{record: shop/3}], on.error: skip}, instances: 0}
faults: [{at: 1s, do: {one.of: [{scale: {client: billing, instances: 1}}, {scale: {client: billing, instances: 2}}]}}]
expect: {guarantee: at-least-once}
