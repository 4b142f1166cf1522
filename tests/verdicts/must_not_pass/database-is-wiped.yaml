# ghost-effect not-judged; ghost-effect ">= 0"
scenario: database-is-wiped
title: Database is wiped
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}"}, database: {orders: {write: outbox}}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {takes: 10ms, effect: charge, commit: after}}
faults: [{at: 7s, do: {crash: shop}, for: 2s}, {at: 8s, do: {wipe: shop}}]
expect: {ghost-effect: 0}
