scenario: redelivered-before-the-fault
title: An abort redelivers a record before the pause that adds many more
seed: 26091889
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 4000, request.timeout.ms: 1500}
    send: {topic: payments, count: 152, every: 100ms, key: all, partition: 3, transaction: {records: 3}}
    on.restart: again
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: payments
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 45ms, abort: 4}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: TxnOffsetCommit, kind: request}}, do: {delay: 31s}}
  - {at: 2397ms, do: {pause: broker-2}, for: 3955ms}
expect: {}
