# lost-effect 1, at-least-once violated; lost-effect {charge: 1, shop: 1}
scenario: scope-is-the-source-of-a-pipeline
title: Scope is the source of a pipeline
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}, out: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}}
  stream: {consumer: {group.id: stream, auto.offset.reset: earliest}, subscribe: [orders], process: {emit: out, commit: after}, producer: {acks: all}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [out], process: {effect: charge, commit: after, fails: [{record: shop/3}], on.error: skip}}
faults: []
expect: {lost-effect: {shop: 0}}
