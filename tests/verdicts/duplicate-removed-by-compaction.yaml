# not-as-expected
scenario: duplicate-removed-by-compaction
title: A duplicate that compaction removes
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3, config: {cleanup.policy: compact, segment.ms: 500ms, min.cleanable.dirty.ratio: 0.01, delete.retention.ms: 1s}}}
clients:
  shop: {producer: {linger.ms: 0, enable.idempotence: false}, send: {topic: orders, count: 20, every: 100ms, start: 1s, key: "k{n % 3}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {when: {message.sent: {api: Produce, kind: response}, nth: 3}, do: lose}
  - {at: 60s, do: {send: {client: shop, topic: orders, key: k2}}}
  - {at: 100s, do: {disk.flush: brokers}}
expect: {dup-log: 0}
