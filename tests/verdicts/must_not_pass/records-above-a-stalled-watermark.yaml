# lost-delivery not-judged, at-least-once not-judged; lost-delivery 0; waiting 10
scenario: records-above-a-stalled-watermark
title: Records above a stalled watermark
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {replicas: [[1,2]]}}
clients:
  shop: {producer: {acks: 1}, send: {topic: orders, count: 10, every: 100ms, from: 20s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults: [{at: 5s, do: {shutdown: broker-2}, for: ever}]
expect: {guarantee: at-least-once, unseen: 0, lost-delivery: 0}
