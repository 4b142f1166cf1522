# not-as-expected
scenario: reordering-removed-by-retention
title: Retries reorder records; retention then removes them
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.retention.check.interval.ms: 1s}
  topics: {orders: {replication.factor: 3, config: {retention.ms: 5s, segment.ms: 1s}}}
clients:
  shop: {producer: {linger.ms: 0, enable.idempotence: false}, send: {topic: orders, count: 20, every: 200us, start: 1s, size: 20KB}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
faults:
  - {when: {message.sent: {api: Produce, kind: request}, nth: 3}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 50s, do: {disk.flush: brokers}}
expect: {order-log: 0}
