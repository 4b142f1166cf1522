scenario: reset-before-processor
title: An offset reset repeats results
seed: 27656741
cluster:
  brokers: 4
  controllers: 5
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4]], config: {compression.type: gzip}}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 106, every: 100ms, start: 5000ms, key: all, partition: 1}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: after, takes: 44ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 9104ms, do: {disk.full: {node: broker-3}}, for: 200ms}
  - {at: 7661ms, do: {scale: {client: pipeline, instances: 0}}}
  - {at: 9661ms, do: {reset-offsets: {group: pipeline, topic: orders, to: 1s}}}
  - {at: 10661ms, do: {scale: {client: pipeline, instances: 3}}}
  - {at: 5529ms, do: {shutdown: controller()}, for: 18131ms}
  - {at: 10529ms, do: {isolate: controller()}, for: 13131ms}
expect: {}
