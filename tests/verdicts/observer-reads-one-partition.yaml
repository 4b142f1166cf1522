scenario: observer-reads-one-partition
title: Observer reads one partition
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {partitions: 3}}
clients:
  shop: {send: {topic: orders, count: 12, start: 5s, key: "k{n}", value: "v{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {takes: 10ms, effect: charge, commit: after}}
  tail: {consumer: {auto.offset.reset: earliest}, assign: [orders/0]}
faults: []
expect: {guarantee: at-least-once}
