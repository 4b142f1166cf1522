scenario: log-damaged-while-it-is-created
title: A misdirected write damages a new log's partition.metadata
# The broker later deletes that log as a stray, which the disk fault explains.
seed: 9209764
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {message.max.bytes: 1000B, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta, transaction.state.log.num.partitions: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
clients:
  shop:
    profile: java-3.0
    instances: 2
    producer: {compression.type: lz4, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx, transaction.timeout.ms: 5000}
    send: {topic: orders, count: 32, key: "{n}", transaction: {records: 10, abort: 2}}
  billing:
    instances: 2
    consumer: {group.id: billing}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: before}
faults:
  - {at: 0ms, do: {disk.misdirect: {node: broker-2, nth: 1}}, for: 8287ms}
  - {at: 8287ms, do: {power-loss: broker-2}, for: 41446ms}
  - {at: 0ms, do: {cut: [broker-2, broker-3]}, for: 11839ms}
  - {at: 7800ms, do: {crash: broker-2}, for: 9387ms}
  - {when: {message.sent: {api: EndTxn, kind: response}}, do: {delay: 31s}}
expect: {guarantee: none}
