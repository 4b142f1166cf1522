# at-least-once violated; lost-effect 1
scenario: lost-effect-compacted-later
title: Lost effect compacted later
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {config: {cleanup.policy: compact, segment.bytes: 1KiB, min.cleanable.dirty.ratio: 0.01}}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 100, every: 200ms, from: 5s, key: "k{n % 5}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000}, subscribe: [orders], process: {effect: charge, takes: 150ms, commit: before}}
faults: [{at: 5500ms, do: {crash: billing}, for: 1s}]
expect: {guarantee: at-least-once}
