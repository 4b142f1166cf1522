scenario: follower-fetches-a-segment-that-compaction-grew
title: Follower fetches a segment that compaction grew
seed: 10503253
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, num.io.threads: 1, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3}
  disk: nvme
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 46, every: 200ms, key: all, partition: 1}
  web:
    profile: java-3.0
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: web-tx}
    send: {topic: orders, count: 47, every: 10ms, start: 1000ms, key: "{n}", size: 100B, transaction: {records: 3}}
  app:
    producer: {retry.backoff.ms: 10, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: app-tx}
    send: {topic: orders, count: 19, key: "customer-{n % 12}", partition: 2, size: 2KiB, transaction: {records: 10}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: orders
    process: {takes: 1ms, threads: {count: 4, by: key}, sink: {sqlite: payments, inbox: check-first}, commit: {when: after, every: 5}}
faults:
  - {when: {record.sent: {node: shop}, nth: 2}, do: {crash: shop}, for: 1405ms}
  - {at: 6804ms, do: {power-loss: broker-1}}
  - {at: 53114ms, do: {wipe: broker-1}}
  - {at: 53124ms, do: {start: broker-1}}
expect: {guarantee: none}
