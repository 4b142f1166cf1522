scenario: dead-letter-is-too-large
title: Dead letter is too large
duration: 10s
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, size: 2KiB}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {takes: 10ms, effect: charge, commit: after, fails: [{record: shop/1}], on.error: {dead-letter: out}}, producer: {max.request.size: 1000}}
faults: []
expect: {guarantee: none}
