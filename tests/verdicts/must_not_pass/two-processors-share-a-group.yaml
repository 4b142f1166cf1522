# at-least-once violated; lost-effect 12
scenario: two-processors-share-a-group
title: Two processors share a group
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {partitions: 2}, out: {}, fin: {}}
clients:
  shop: {send: {topic: orders, count: 12, start: 5s, key: "k{n}", value: "v{n}"}}
  a: {consumer: {group.id: g, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {emit: out, commit: after}}
  b: {consumer: {group.id: g, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {emit: fin, commit: after}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [out], process: {takes: 10ms, effect: charge, commit: after}}
faults: []
expect: {guarantee: at-least-once}
