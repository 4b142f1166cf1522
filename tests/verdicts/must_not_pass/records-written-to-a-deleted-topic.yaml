# at-least-once violated; lost-effect 10
scenario: records-written-to-a-deleted-topic
title: Records written to a deleted topic
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 10, every: 100ms, from: 6s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}, start: 15s}
faults: [{at: 5s, do: {partition: [[broker-1,broker-2,broker-3], [controller-1]]}, for: 5s}, {at: 5500ms, do: {delete-topic: orders}}]
expect: {guarantee: at-least-once}
