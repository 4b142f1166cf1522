# exactly-once not-judged; aborted-read ">= 0"
scenario: undecided-transaction-is-read
title: Undecided transaction is read
settle: none
duration: 20s
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {topic: orders, count: 4, start: 5s, key: k, value: "v{n}", transaction: {end: never}}, producer: {transactional.id: tx}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_uncommitted}, subscribe: [orders], process: {effect: charge, commit: after}}
faults: []
expect: {guarantee: exactly-once}
