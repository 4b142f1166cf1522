scenario: verification-fails-with-a-small-isr
title: Verification fails with a small isr
seed: 33937482
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  disk: memory
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
    results: {partitions: 2, replication.factor: 2}
clients:
  shop:
    producer: {metadata.max.age.ms: 2000, transactional.id: shop-tx}
    send: {topic: orders, count: 1, every: 1000ms, start: 5000ms, key: all, partition: 2, value: "order {n}"}
  web:
    producer: {acks: 0}
    send: {topic: orders, count: 36, every: 1ms}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, effect: charge}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.max.wait.ms: 50, group.protocol: consumer}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: after}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 2000}
    subscribe: orders
    process: {emit: results, commit: in-transaction, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.begun: {}}, do: {shutdown: "coordinator(transaction shop-tx)"}, for: 12136ms}
  - {when: {txn.changed: {state: PrepareCommit}}, do: {crash: shop}, for: 4224ms}
expect: {}
