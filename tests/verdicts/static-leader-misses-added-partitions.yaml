scenario: static-leader-misses-added-partitions
title: Partitions are added while the static group leader is down
seed: 5340
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {compression.type: zstd}
    send: {topic: orders, count: 151, every: 100ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, group.instance.id: desk}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.max.wait.ms: 50, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 5ms, threads: {count: 2, by: partition}, effect: charge}
  stats:
    profile: librdkafka-2.0
    consumer: {group.id: stats, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 1ms}
faults:
  - {at: 8911ms, do: {crash: "coordinator(group billing)"}, for: 2358ms}
  - {at: 4069ms, do: {add-partitions: {topic: orders, to: 6}}}
  - {when: {record.processed: {}, nth: 6}, do: {crash: "owner(orders/2, billing)"}, for: 9796ms}
expect: {}
