scenario: cleaner-meets-a-corrupt-batch
title: The cleaner cannot read a compacted log
# It gives up on that partition instead of trying again without a pause.
seed: 3719612
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: hdd
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    producer: {compression.type: gzip, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 41, every: 100ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
      - {topic: orders, count: 311, rate: 500/s, start: 200ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: before}
faults:
  - {after: {batch.acknowledged: {}, nth: 10, by: 10ms}, do: {power-loss: {node: broker-1, keep: all}}, for: 200ms}
  - {at: 4617ms, do: {disk.corrupt: {node: broker-2, partition: orders/0, offset: 0}}}
expect: {guarantee: none}
