scenario: deletion-spares-the-duplicate
title: Deletion spares the duplicate
seed: 20228
cluster:
  brokers: 1
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]]}
clients:
  shop:
    profile: librdkafka-1.8
    send: {topic: orders, count: 160, every: 20ms, key: all, partition: 0, size: 100B, wait: true}
    database: {orders: {write: outbox}}
  web:
    producer: {acks: 1, compression.type: lz4}
    send:
      - {topic: orders, count: 25}
      - {topic: orders, count: 42, size: 2KiB}
    on.failure: alarm
    on.restart: again
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments}, commit: stored}
  mailer:
    instances: 3
    consumer: {group.id: mailer}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: 4, commit: never}
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, metadata.max.age.ms: 2000}
    subscribe: orders
faults:
  - {at: 2032ms, do: {delete-records: {partition: orders/0, before: 43}}}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
expect: {}
