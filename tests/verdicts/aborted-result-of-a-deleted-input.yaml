scenario: aborted-result-of-a-deleted-input
title: A processor aborts, and its input topic is deleted before it can try again
seed: 9432452
cluster:
  brokers: 5
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1, transaction.state.log.segment.bytes: 2KiB}
  disk: hdd
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 4]], config: {min.insync.replicas: 1}}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 9, every: 1000ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk, isolation.level: read_committed}
    subscribe: orders
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: 3}, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.ended: {}}, do: {pause: pipeline-1}, for: 38680ms}
  - {at: 6531ms, do: {delete-topic: orders}}
expect: {guarantee: none}
