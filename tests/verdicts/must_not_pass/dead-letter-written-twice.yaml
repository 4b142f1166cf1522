# dup-log 1, at-least-once violated; dead-letters 1; dup-log 1
scenario: dead-letter-written-twice
title: Dead letter written twice
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {takes: 10ms, commit: after, fails: [{record: shop/1, until: 500s}], on.error: {dead-letter: out}}}
faults: [{when: {record.processed: {node: billing}, nth: 2}, do: {crash: billing}, for: 1s}]
expect: {dup-log: 0}
