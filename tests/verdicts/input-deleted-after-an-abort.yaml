scenario: input-deleted-after-an-abort
title: Retention deletes the input of a transaction that is then aborted
# The processor cannot read it again.
seed: 9100881
cluster:
  brokers: 3
  version: "4.2"
  config: {log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 2}
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]], config: {min.insync.replicas: 1}}
    mails: {replication.factor: 3, replicas: [[1, 2, 3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, retries: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 160, every: 20ms, key: all}
      - {topic: payments, count: 3, every: 1ms, start: 1000ms, key: "{n}"}
    database: {payments: {write: database-first}}
  billing:
    consumer: {group.id: billing}
    subscribe: [orders, payments]
    process: {takes: 500ms, commit: {when: before, every: record}}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: orders
    process: {takes: 20ms, threads: {count: 2, by: partition}, commit: before}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 5000}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}}, do: {answer: NOT_COORDINATOR}}
  - {when: {txn.changed: {state: Ongoing}}, do: {crash: pipeline-1}, for: 9163ms}
expect: {guarantee: none}
