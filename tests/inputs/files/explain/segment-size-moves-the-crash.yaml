scenario: segment-size-moves-the-crash
title: Segment size moves the crash
seed: 25689603
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", transaction.state.log.num.partitions: 3, transaction.state.log.segment.bytes: 2KiB}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
    payments: {replication.factor: 2, replicas: [[2, 3]]}
    mails: {replication.factor: 3, replicas: [[1, 2, 3]], config: {segment.bytes: 1KiB}}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send: {topic: mails, count: 128, every: 50ms, partition: 0, transaction: {records: 50}}
  billing:
    profile: librdkafka-2.0
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: latest, partition.assignment.strategy: cooperative-sticky, isolation.level: read_committed}
    subscribe: mails
    process: {takes: 500ms, commit: {when: after, every: record}}
  mailer:
    instances: 4
    consumer: {group.id: mailer, group.instance.id: desk, isolation.level: read_committed}
    subscribe: [mails, orders]
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, every: record}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.instance.id: desk}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 3000}
    subscribe: mails
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.changed: {state: PrepareCommit}, nth: 3}, do: {crash: shop}, for: 10103ms}
expect: {}
