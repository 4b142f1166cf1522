scenario: fenced-after-a-lost-quorum
title: Fenced after a lost quorum
seed: 33864500
cluster:
  brokers: 4
  features: {transaction.version: 1}
  controllers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3, transaction.partition.verification.enable: false}
  disk: nvme
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: payments, count: 284, every: 10ms, key: "customer-{n % 12}"}
    on.failure: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: payments
    process: {commit: {when: after, every: record}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 6000}
    subscribe: payments
    process: {emit: results, commit: in-transaction, takes: 21ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.ended: {}}, do: {crash: pipeline}, for: 1397ms}
  - {at: 591ms, do: {disk.error: {node: broker-4, nth: 1, operation: write, partial: 50%}}, for: 52387ms}
  - {at: 2740ms, do: {crash: [controller(), standby(1)]}, for: 11919ms}
expect: {}
