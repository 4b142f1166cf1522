scenario: skipped-without-a-group
title: A consumer without a group skips a record that fails
seed: 24125233
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    send:
      - {topic: orders, count: 58, every: 100ms, key: all, size: 100B}
      - {topic: orders, count: 46, every: 100ms}
  web:
    send: {topic: orders, count: 37, every: 1ms, key: "{n}", value: "order {n}"}
    database: {orders: {write: outbox, relay.every: 1s}}
    on.failure: stop
  billing:
    profile: librdkafka-1.8
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: "uniform(1ms, 50ms)", effect: charge, fails: [{record: web/4, until: 15s}], on.error: skip}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms}
faults:
  - {when: {record.processed: {}, nth: 2}, do: {crash: broker-2}, for: 47750ms}
  - {at: 1620ms, do: {send: {client: web, topic: orders, count: 18}}}
expect: {}
