scenario: observer-starts-at-the-end
title: Observer starts at the end
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {takes: 10ms, effect: charge, commit: after}}
  tail: {consumer: {group.id: tail}, subscribe: [orders], start: 8s}
faults: []
expect: {guarantee: at-least-once}
