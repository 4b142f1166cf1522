scenario: consumer-protocol-logger
title: Consumer protocol logger
seed: 20886494
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, compression.type: zstd, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 2000}
    send: {topic: orders, count: 37, every: 10ms, start: 1000ms, key: "customer-{n % 12}", transaction: {records: 2, abort: 11}}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: [orders, payments]
    process: {threads: {count: 4, by: key}}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 3000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: after, abort: 2}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}}, do: {delay: 31s}}
expect: {}
