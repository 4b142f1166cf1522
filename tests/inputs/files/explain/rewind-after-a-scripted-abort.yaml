scenario: rewind-after-a-scripted-abort
title: Rewind after a scripted abort
seed: 24906237
cluster:
  brokers: 1
  version: "4.2"
  config: {log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]]}
    payments: {replicas: [[1]]}
    results: {partitions: 2, replication.factor: 1}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 6000}
    send: {topic: payments, count: 21, every: 500ms, key: "customer-{n % 12}", transaction: {records: 3}}
    on.failure: resend
    on.restart: resend
  web:
    producer: {acks: 1}
    send: {topic: orders, count: 57, every: 1000ms, start: 1000ms, key: "customer-{n % 12}", size: 2KiB}
    database: {orders: {write: database-first, rollback: [web/3]}}
  billing:
    consumer: {auto.offset.reset: earliest, fetch.min.bytes: 1KiB, isolation.level: read_committed}
    assign: [payments/0]
    process: {takes: 20ms}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx}
    subscribe: payments
    process: {emit: results, commit: {when: in-transaction, every: 3}, abort: 3}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {hw.advanced: {}}, do: {crash: controller-1}, for: 7898ms}
  - {at: 5005ms, do: {one-way: {from: controller-1, to: broker-1}}, until: {hw.advanced: {}}}
  - {when: {message.sent: {api: TxnOffsetCommit, kind: request}}, do: {answer: NOT_COORDINATOR}}
expect: {}
