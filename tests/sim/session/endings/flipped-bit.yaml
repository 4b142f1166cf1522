scenario: flipped-bit
title: A false ack, and a later flipped bit on the leader
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 20}, do: {answer: DUPLICATE_SEQUENCE_NUMBER}}
  - {at: 20s, do: {disk.corrupt: {node: "leader(orders/0)", partition: orders/0, offset: 2}}}
expect: {}
