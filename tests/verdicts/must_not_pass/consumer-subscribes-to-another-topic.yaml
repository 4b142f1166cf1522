# at-least-once not-judged; guarantee {default: at-least-once, out: none}
scenario: consumer-subscribes-to-another-topic
title: Consumer subscribes to another topic
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [out], process: {takes: 10ms, effect: charge, commit: after}}
faults: []
expect: {guarantee: at-least-once}
