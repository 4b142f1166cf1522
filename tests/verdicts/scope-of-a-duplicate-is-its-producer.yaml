# not-as-expected
scenario: scope-of-a-duplicate-is-its-producer
title: A duplicate; the expectation names the producer
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0, enable.idempotence: false}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {when: {message.sent: {api: Produce, kind: response}, nth: 3}, do: lose}
expect: {dup-log: {shop: 0}}
