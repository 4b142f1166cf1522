# order-key 1, order-key 1; order-key {orders: 1, shop: 1}
scenario: scope-is-the-other-half-of-a-pair
title: Scope is the other half of a pair
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, key: k, start: 5s, number: "2"}}
  other: {send: {topic: out, key: k, start: 6s, number: "1"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders, out], process: {effect: c}}
faults: []
expect: {order-key: {shop: 0, orders: 0}}
