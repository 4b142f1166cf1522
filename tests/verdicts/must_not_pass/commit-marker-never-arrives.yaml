# exactly-once not-judged; waiting 10
scenario: commit-marker-never-arrives
title: Commit marker never arrives
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2}
  topics: {orders: {}}
clients:
  shop: {producer: {transactional.id: tx}, send: {topic: orders, count: 10, from: 5s, every: 10ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}, subscribe: [orders], process: {effect: charge, commit: after}}
faults: [{at: 1s, do: {hold: {api: WriteTxnMarkers}}, for: ever}]
expect: {guarantee: exactly-once, unseen: 0}
