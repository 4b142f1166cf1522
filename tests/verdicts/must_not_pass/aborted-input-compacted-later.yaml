# exactly-once violated; eos-loop 1; lost-effect 1
scenario: aborted-input-compacted-later
title: Aborted input compacted later
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1, log.cleaner.backoff.ms: 1000}
  topics: {orders: {config: {cleanup.policy: compact, segment.bytes: 1KiB, min.cleanable.dirty.ratio: 0.1}}, out: {}}
clients:
  shop: {send: {topic: orders, count: 40, start: 5s, key: k, value: "v{n}", every: 300ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, isolation.level: read_committed}, subscribe: [orders], process: {emit: out, commit: in-transaction, abort: 2, on.abort: continue}, producer: {transactional.id: tx}}
faults: []
expect: {guarantee: exactly-once}
