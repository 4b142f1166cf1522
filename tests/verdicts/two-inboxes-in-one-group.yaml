scenario: two-inboxes-in-one-group
title: Two applications in one group, each with its own database
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, sink: {sqlite: p, inbox: insert-first}}}
  spare: {start: 10s, consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after, sink: {sqlite: p-2, inbox: insert-first}}}
faults:
  - {when: {record.effect: {record: shop/5}}, do: {crash: billing}, for: 200s}
expect: {}
