scenario: slow-poll-forgets-the-position
title: Slow poll forgets the position
seed: 37047409
cluster:
  brokers: 3
  version: "4.2"
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta, transaction.state.log.num.partitions: 2, transaction.state.log.segment.bytes: 2KiB}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {partitioner.ignore.keys: true}
    send:
      - {topic: orders, count: 71, every: 200ms, start: 1000ms}
      - {topic: orders, count: 258, rate: 500/s, start: 5000ms}
  web:
    profile: librdkafka-2.0
    producer: {batch.size: 200B, transactional.id: web-tx}
    send: {topic: orders, count: 27, every: 100ms, value: "order {n}", transaction: {records: 5}}
  app:
    producer: {transactional.id: app-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 302, partition: 1, size: 100B}
    on.failure: ignore
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
  mailer:
    profile: librdkafka-2.0
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 20ms, threads: {count: 4, by: key}, effect: charge}
  stats:
    consumer: {group.id: stats, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, effect: charge, fails: [{record: shop/3, until: 14s}], on.error: skip, commit: never}
faults:
  - {at: 5053ms, do: {create-topic: {topic: new-1, partitions: 1}}}
  - {at: 3480ms, do: {disk.full: {node: broker-3}}, for: 1346ms}
expect: {}
