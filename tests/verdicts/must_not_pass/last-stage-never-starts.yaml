# at-least-once not-judged; waiting 4
scenario: last-stage-never-starts
title: Last stage never starts
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}}
  stream: {consumer: {group.id: stream, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {emit: out, commit: after}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [out], process: {takes: 10ms, effect: charge, commit: after}, instances: 0}
faults: []
expect: {guarantee: at-least-once}
