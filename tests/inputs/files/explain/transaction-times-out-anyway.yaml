scenario: transaction-times-out-anyway
title: Transaction times out anyway
seed: 40040157
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  disk: none
  topics:
    orders: {partitions: 4, replication.factor: 3}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {linger.ms: 50, transactional.id: shop-tx, transaction.timeout.ms: 2000}
    send:
      - {topic: orders, count: 160, every: 50ms, partition: 2, size: 100B}
      - {topic: orders, count: 57, every: 100ms, value: "order {n}", transaction: {records: 3}}
faults:
  - {when: {message.sent: {api: Produce, kind: response}, nth: 2}, do: {delay: 35s}}
expect: {}
