# not-as-expected
scenario: scope-of-an-effect-is-its-topic
title: A repeated effect; the expectation names the topic
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0, enable.idempotence: false}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {when: {message.sent: {api: Produce, kind: response}, nth: 3}, do: lose}
expect: {dup-effect: {orders: 0}}
