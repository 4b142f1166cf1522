scenario: power-loss-reopens-a-transaction
title: Power loss reopens a transaction
seed: 32217073
cluster:
  brokers: 4
  features: {transaction.version: 1}
  controllers: {combined: 4}
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  topics:
    orders: {replication.factor: 3, replicas: [[4, 1, 2]]}
    payments: {replication.factor: 3, replicas: [[2, 3, 4]]}
clients:
  shop:
    producer: {compression.type: zstd, transactional.id: shop-tx, transaction.timeout.ms: 8000, request.timeout.ms: 1500}
    send: {topic: orders, count: 53, every: 100ms, key: "{n}", value: "order {n}", transaction: {records: 10}}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 20ms, effect: charge}
faults:
  - {at: 3509ms, do: {power-loss: {node: broker-2, torn: {partition: orders/0, at: 56%}}}, for: 10ms}
  - {when: {message.sent: {api: EndTxn, kind: request}, nth: 3}, do: {delay: 31s}}
  - {at: 1462ms, do: {cut: [broker-4, broker-1]}, for: 6791ms}
  - {at: 1462ms, do: {cut: [broker-4, broker-2]}, for: 5868ms}
  - {at: 3262ms, do: {power-loss: broker-4}, for: 1461ms}
  - {at: 5155ms, do: {shutdown: [controller(), standby(1)]}, for: 6709ms}
expect: {}
