# not-as-expected
scenario: duplicate-removed-by-retention
title: A duplicate whose first copy retention removes
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.retention.check.interval.ms: 1s}
  topics: {orders: {replication.factor: 3, config: {retention.ms: 5s, segment.ms: 1s}}}
clients:
  shop: {producer: {linger.ms: 0, enable.idempotence: false}, send: {topic: orders, count: 20, every: 100ms, start: 1s}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {when: {message.sent: {api: Produce, kind: response}, nth: 3}, do: lose}
  - {at: 50s, do: {disk.flush: brokers}}
expect: {dup-log: 0}
