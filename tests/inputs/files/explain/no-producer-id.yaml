scenario: no-producer-id
title: No producer id
seed: 24376810
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, group.initial.rebalance.delay.ms: 0}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, buffer.memory: 32KiB, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 52, every: 1ms, key: "customer-{n % 12}", size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: {when: after, every: record}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    assign: [orders/0]
    process: {takes: 500ms, effect: charge, commit: {when: after, upto: highest}}
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 5ms, effect: charge, fails: [{record: shop/9, until: 11s}], on.error: park-key, commit: {when: before, every: record}}
faults:
  - {when: {record.processed: {}, nth: 3}, do: {crash: "owner(orders/0, billing)"}, for: 54294ms}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {answer: INVALID_RECORD}}
  - {at: 0ms, do: {cut: [controller(), standby(1)]}, for: 8496ms}
  - {at: 0ms, do: {cut: [controller(), standby(2)]}, for: 8496ms}
  - {at: 10ms, do: {create-topic: {topic: in-flight}}}
expect: {}
