scenario: consumer-isolated
title: The only consumer is isolated forever
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 200ms, start: 5s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {when: {record.effect: {record: shop/5}}, do: {isolate: billing}, for: ever}
expect: {guarantee: at-least-once}
