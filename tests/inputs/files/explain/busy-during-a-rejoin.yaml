scenario: busy-during-a-rejoin
title: Busy during a rejoin
seed: 33318632
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, config: {flush.messages: 1}}
clients:
  shop:
    instances: 2
    producer: {compression.type: lz4}
    send: {topic: orders, count: 160, every: 50ms, size: 100B}
  web:
    profile: librdkafka-2.0
    producer: {acks: 1}
    send: {topic: orders, count: 5, every: 1ms, key: all}
  app:
    send: {topic: orders, count: 18, every: 10ms, start: 200ms, key: "{n}", size: 2KiB, wait: true}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1, group.instance.id: desk}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: {when: after, every: 5}}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 100ms}
faults:
  - {after: {record.processed: {}, nth: 12, by: 5000ms}, do: {shutdown: broker-1}, for: 8581ms}
  - {at: 323ms, do: {shutdown: controller()}, for: 2627ms}
expect: {}
