scenario: fetch-to-a-dead-machine
title: Fetch to a dead machine
seed: 44845311
cluster:
  brokers: 2
  controllers: 3
  config: {offsets.topic.num.partitions: 3, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
clients:
  shop:
    instances: 3
    send: {topic: orders, count: 24, every: 500ms, start: 200ms, key: "{n}", size: 100B}
    database: {orders: {write: outbox}}
    on.failure: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, group.protocol: consumer}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: after}
faults:
  - {at: 4622ms, do: {cut: [broker-1, broker-2]}, for: 11326ms}
  - {at: 4934ms, do: {power-loss: broker-1}, for: 1381ms}
  - {when: {message.sent: {api: Fetch, kind: response}, nth: 2}, do: lose}
  - {at: 2221ms, do: {elect: {partition: orders/0, leader: broker-2}}}
  - {at: 3138ms, do: {elect: {partition: orders/0}}}
  - {at: 8702ms, do: {crash: standby(1)}, for: 5823ms}
expect: {}
