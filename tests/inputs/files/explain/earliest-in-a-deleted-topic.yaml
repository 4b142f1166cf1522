scenario: earliest-in-a-deleted-topic
title: Earliest in a deleted topic
seed: 26800564
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, compression.type: gzip, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 27, every: 50ms, partition: 0}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, check.crcs: false, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  stats:
    instances: 4
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: after}
faults:
  - {at: 786ms, do: {delete-topic: orders}}
  - {at: 1000ms, do: {scale: {client: stats, instances: 5}}}
expect: {}
