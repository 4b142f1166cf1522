scenario: dead-letter-resent-across-a-crash
title: Dead letter resent across a crash
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {replicas: [[1,2]]}, out: {replicas: [[3]]}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {takes: 10ms, effect: charge, commit: after, fails: [{record: shop/1}], on.error: {dead-letter: out}}, producer: {delivery.timeout.ms: 2000, request.timeout.ms: 1000}}
faults: [{at: 4s, do: {crash: broker-3}, for: 30s}, {at: 12s, do: {crash: billing}, for: 1s}]
expect: {guarantee: none}
