scenario: position-lookup-is-lost
title: Position lookup is lost
seed: 34467452
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {offsets.topic.segment.bytes: 1KiB, log.cleaner.backoff.ms: 500, log.cleaner.min.cleanable.ratio: 0.1, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    mails: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, batch.size: 200B, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 26, every: 200ms, wait: true}
  web:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: web-tx}
    send: {topic: mails, count: 54, transaction: {records: 10}}
    on.restart: resend
  app:
    producer: {acks: all, batch.size: 200B, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: app-tx}
    send:
      - {topic: payments, count: 150, rate: 500/s, value: "order {n}", transaction: {records: 50, abort: 1}}
      - {topic: mails, count: 46, every: 1ms, start: 200ms, size: 100B, transaction: {records: 5}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: payments
    process: {sink: {sqlite: payments}, fails: [{record: app/6, until: 16s}], on.error: retry}
  mailer:
    profile: java-3.0
    instances: 3
    consumer: {group.id: mailer, group.protocol: consumer, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 100ms, effect: charge, fails: [{record: shop/2, until: 6s}], on.error: skip, commit: never}
  stats:
    profile: java-3.0
    consumer: {group.id: stats, fetch.max.wait.ms: 50, isolation.level: read_committed}
    subscribe: orders
faults:
  - {when: {txn.ended: {}}, do: {power-loss: "coordinator(transaction web-tx)"}, for: 75000ms}
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}, nth: 5}, do: {delay: 2s}}
expect: {}
