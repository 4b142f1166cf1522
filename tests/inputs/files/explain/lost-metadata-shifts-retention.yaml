scenario: lost-metadata-shifts-retention
title: Lost metadata shifts retention
seed: 35983282
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 129, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: latest, max.partition.fetch.bytes: 1KiB}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)"}
faults:
  - {at: 0ms, do: {crash: broker-2}, for: 4275ms}
  - {when: {message.delivered: {api: Metadata, kind: request, from: shop}}, do: lose}
expect: {}
