scenario: isolated-while-failing-anyway
title: Isolated while failing anyway
seed: 34554800
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
clients:
  shop:
    producer: {compression.type: zstd}
    send: {topic: orders, count: 79, every: 200ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
    process: {sink: {sqlite: payments, inbox: insert-first}, fails: [{record: shop/4, until: 18s}], on.error: retry, commit: never}
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, max.poll.records: 10, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 20ms, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {when: {message.sent: {api: ListOffsets, kind: response}}, do: {isolate: mailer}, for: 8119ms}
expect: {}
