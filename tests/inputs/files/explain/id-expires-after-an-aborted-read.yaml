scenario: id-expires-after-an-aborted-read
title: Id expires after an aborted read
seed: 25014537
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 2, replication.factor: 3, config: {flush.messages: 1}}
    mails: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send:
      - {topic: payments, count: 18, every: 500ms, partition: 0, transaction: {records: 10, abort: 1}}
      - {topic: mails, count: 10, every: 1000ms, key: "customer-{n % 12}", transaction: {records: 3, abort: 2}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: latest, max.poll.records: 10, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 500ms, sink: {sqlite: payments}, commit: before}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, max.poll.records: 5}
    producer: {transactional.id: pipeline-tx}
    subscribe: payments
    process: {emit: results, commit: in-transaction, takes: 16ms, abort: 2}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.changed: {state: PrepareCommit}}, do: {isolate: "coordinator(transaction pipeline-tx)"}, for: 24872ms}
expect: {}
