# at-least-once not-judged; waiting 8
scenario: only-an-observer-reads-a-partition
title: Only an observer reads a partition
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {partitions: 3}}
clients:
  shop: {send: {topic: orders, count: 12, start: 5s, key: "k{n}", value: "v{n}"}}
  billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0], process: {takes: 1ms}}
  tail: {consumer: {group.id: tail, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders]}
faults: []
expect: {guarantee: at-least-once}
