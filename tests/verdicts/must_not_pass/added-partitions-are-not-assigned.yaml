# at-least-once not-judged; waiting 19
scenario: added-partitions-are-not-assigned
title: Added partitions are not assigned
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all, metadata.max.age.ms: 500}, send: {topic: orders, count: 40, every: 100ms, key: "k{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, assign: [orders/0], process: {effect: charge, commit: after}}
faults: [{at: 1s, do: {add-partitions: {topic: orders, to: 3}}}]
expect: {guarantee: at-least-once, unseen: 0}
