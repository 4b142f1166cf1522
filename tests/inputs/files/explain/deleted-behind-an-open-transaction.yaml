scenario: deleted-behind-an-open-transaction
title: Deleted behind an open transaction
seed: 35309788
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  disk: hdd
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[3, 1], [1, 2], [2, 3], [3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    mails: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: mails, count: 157, every: 100ms, key: "{n}", value: "order {n}", transaction: {records: 2, abort: 27}}
    on.failure: alarm
  billing:
    consumer: {group.id: billing, metadata.max.age.ms: 2000, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: [payments, mails]
    process: {takes: 100ms, commit: {when: after, async: true}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx}
    subscribe: mails
    process: {emit: results, commit: {when: in-transaction, every: 3}, takes: 27ms, abort: 2}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.ended: {}}, do: {crash: pipeline}, for: 12591ms}
  - {at: 2183ms, do: {set-config: {topic: mails, config: {min.insync.replicas: 1}}}}
  - {when: {txn.changed: {state: PrepareCommit}}, do: {pause: broker-1}, for: 75000ms}
expect: {}
