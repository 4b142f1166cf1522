scenario: fsyncs-outlast-the-session
title: Fsyncs outlast the session
seed: 34142583
cluster:
  brokers: 4
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta, transaction.state.log.num.partitions: 1, transaction.partition.verification.enable: false}
  disk: hdd
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: 1, retry.backoff.ms: 10}
    send: {topic: orders, count: 160, every: 50ms, partition: 0, size: 2KiB}
    database: {orders: {write: database-first}}
    on.restart: again
  web:
    producer: {metadata.max.age.ms: 2000, transactional.id: web-tx, request.timeout.ms: 1500}
    send:
      - {topic: orders, count: 31, every: 50ms, key: "{n}", size: 100B, transaction: {records: 50}}
      - {topic: orders, count: 53, every: 10ms, transaction: {records: 1}}
  app:
    producer: {acks: 1, retry.backoff.ms: 10}
    send: {topic: orders, count: 139, every: 10ms, start: 1000ms}
    database: {orders: {write: outbox, relay.every: 1s}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 100ms, fails: [{record: app/3, until: 20s}], on.error: park-key, commit: {when: after, every: 5}}
  mailer:
    profile: librdkafka-1.8
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, metadata.max.age.ms: 2000, session.timeout.ms: 10s}
    subscribe: orders
    process: {sink: {sqlite: payments}, commit: {when: before, every: record}}
expect: {}
