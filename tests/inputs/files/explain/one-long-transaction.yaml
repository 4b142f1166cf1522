scenario: one-long-transaction
title: One long transaction
seed: 39688385
cluster:
  brokers: 3
  version: "4.2"
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {partitions: 4, replication.factor: 3, config: {min.insync.replicas: 1}}
    payments: {replication.factor: 3, replicas: [[2, 3, 1]]}
clients:
  shop:
    profile: java-3.0
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 6000}
    send: {topic: orders, count: 137, every: 100ms, start: 200ms, partition: 3, transaction: {abort: 1}}
  billing:
    consumer: {group.id: billing, metadata.max.age.ms: 2000, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, threads: {count: 4, by: key}, commit: before}
  mailer:
    consumer: {group.id: mailer, session.timeout.ms: 10s, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {effect: charge}
faults:
  - {at: 2554ms, do: {crash: broker-1}, for: 45399ms}
  - {at: 10960ms, do: {reassign: {partition: orders/3, replicas: [2, 3]}}}
expect: {}
