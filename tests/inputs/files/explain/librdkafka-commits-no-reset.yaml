scenario: librdkafka-commits-no-reset
title: Librdkafka commits no reset
seed: 34106658
cluster:
  brokers: 3
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {partitioner.ignore.keys: true}
    send:
      - {topic: orders, count: 48, every: 50ms, size: 100B}
      - {topic: orders, count: 22, every: 1ms}
  web:
    producer: {acks: 1, linger.ms: 0}
    send: {topic: orders, count: 14, every: 1000ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  app:
    producer: {compression.type: lz4}
    send: {topic: orders, count: 6, every: 50ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 100ms, threads: 4, sink: {sqlite: payments, inbox: insert-first}, commit: after}
  mailer:
    profile: librdkafka-2.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.protocol: consumer, auto.commit.interval.ms: 1000}
    assign: [orders/0, orders/1, orders/2, orders/3]
    process: {takes: 500ms, effect: charge}
  stats:
    instances: 3
    consumer: {group.id: stats}
    subscribe: orders
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 2}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {guarantee: none}
