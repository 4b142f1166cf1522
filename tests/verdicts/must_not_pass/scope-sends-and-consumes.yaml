# lost-effect 1, at-least-once violated; guarantee {out: none}; lost-effect {charge: 1, shop: 1}
scenario: scope-sends-and-consumes
title: Scope sends and consumes
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}, out: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms}, consumer: {group.id: s, auto.offset.reset: earliest}, subscribe: [out], process: {takes: 1ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, fails: [{record: shop/3}], on.error: skip}}
faults: []
expect: {lost-effect: {shop: 0}}
