scenario: sends-into-an-aborted-transaction
title: Sends into an aborted transaction
seed: 24963606
cluster:
  brokers: 3
  controllers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta, transaction.state.log.num.partitions: 3, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  cpu: none
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 138, every: 100ms, key: all, wait: true}
    on.restart: resend
  web:
    producer: {transactional.id: web-tx, transaction.timeout.ms: 3000, request.timeout.ms: 1500}
    send:
      - {topic: orders, count: 12, every: 50ms, start: 200ms, transaction: {records: 10}}
      - {topic: orders, count: 232, every: 1ms, transaction: {records: 3, abort: 43}}
    on.failure: resend
    on.restart: resend
  app:
    producer: {transactional.id: app-tx, transaction.timeout.ms: 2000}
    send: {topic: orders, count: 42, every: 1000ms, key: all, value: "order {n}", transaction: {abort: 1}}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, group.protocol: consumer, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {effect: charge}
  mailer:
    profile: librdkafka-2.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: {when: after, async: true}}
faults:
  - {when: {marker.appended: {role: leader}}, do: {crash: broker-1}, for: 75000ms}
  - {at: 7534ms, do: {create-topic: {topic: new-1, partitions: 1}}}
  - {when: {txn.ended: {}}, do: {crash: app}, for: 2777ms}
  - {at: 4234ms, do: {pause: controller()}, for: 8987ms}
expect: {}
