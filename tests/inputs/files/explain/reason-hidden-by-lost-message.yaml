scenario: reason-hidden-by-lost-message
title: Ignored keys reorder records with or without faults
seed: 28116729
cluster:
  brokers: 1
  features: {transaction.version: 1}
  config: {replica.fetch.max.bytes: 200, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
    results: {partitions: 2, replication.factor: 1}
clients:
  shop:
    producer: {partitioner.ignore.keys: true, transactional.id: shop-tx}
    send: {topic: orders, count: 299, every: 1ms, key: "customer-{n % 12}", size: 2KiB, wait: true, transaction: {records: 10}}
  billing:
    profile: librdkafka-1.8
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {takes: "uniform(1ms, 50ms)", fails: [{record: shop/9, until: 7s}], on.error: retry}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {lose: {notice: silence}}}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 31s}}
  - {at: 95ms, do: {shutdown: broker-1}, for: 591ms}
expect: {}
