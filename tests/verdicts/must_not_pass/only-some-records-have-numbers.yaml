# total-order violated; order-global 3
scenario: only-some-records-have-numbers
title: Only some records have numbers
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}}
  other: {send: {topic: orders, start: 9s, number: "n"}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {effect: charge, commit: after, threads: {count: 2, by: record}, fails: [{record: shop/1, until: 7s}]}}
faults: []
expect: {guarantee: total-order}
