scenario: other-producer-ignores-keys
title: Other producer ignores keys
seed: 37848912
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 3], [3, 1], [1, 2]]}
clients:
  shop:
    producer: {compression.type: gzip, transactional.id: shop-tx}
    send: {topic: orders, count: 152, every: 100ms, key: all, partition: 0, size: 100B, transaction: {records: 50, abort: 2}}
    on.restart: resend
  web:
    producer: {linger.ms: 50, transactional.id: web-tx}
    send:
      - {topic: orders, count: 36, every: 1000ms, start: 5000ms, key: "customer-{n % 12}", size: 2KiB, transaction: {records: 3}}
      - {topic: orders, count: 58, every: 10ms, start: 5000ms, key: all, transaction: {records: 5}}
    on.failure: resend
  app:
    producer: {partitioner.ignore.keys: true, transactional.id: app-tx, transaction.timeout.ms: 2000, request.timeout.ms: 1500}
    send: {topic: orders, count: 20, every: 100ms, start: 5000ms, key: all, transaction: {records: 1}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms}
  mailer:
    profile: librdkafka-1.8
    consumer: {group.id: mailer, auto.offset.reset: latest, metadata.max.age.ms: 2000, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, effect: charge}
faults:
  - {when: {txn.ending: {}}, do: {crash: app}, for: 200ms}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 35s}}
  - {when: {txn.changed: {state: Ongoing}, nth: 4}, do: {pause: "coordinator(transaction shop-tx)"}, for: 10ms}
expect: {}
