scenario: late-offsets-join-the-next-transaction
title: With the old protocol, a late TxnOffsetCommit moves the group back
# Nothing tells the coordinator which transaction it was for.
seed: 9104639
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500, transaction.partition.verification.enable: false}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: payments, count: 76, every: 200ms, start: 200ms, partition: 2, size: 100B}
  web:
    instances: 3
    producer: {acks: 0}
    send: {topic: payments, count: 8, every: 10ms, start: 1000ms, key: "{n}"}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, threads: {count: 2, by: partition}, effect: charge}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: payments
    process: {effect: charge}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.instance.id: desk}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: payments
    process: {emit: results, commit: {when: in-transaction, every: 3}, takes: 52ms, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 8563ms, do: {crash: broker-1}, for: ever}
  - {at: 9559ms, do: {start: broker-1}}
  - {when: {message.sent: {api: TxnOffsetCommit, kind: request}}, do: {delay: 2s}}
expect: {guarantee: none}
