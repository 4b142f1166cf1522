scenario: follower-waits-on-a-dead-connection
title: Follower waits on a dead connection
seed: 35351351
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 33, key: "customer-{n % 12}", size: 100B, transaction: {records: 3}}
    on.failure: ignore
  billing:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge}
faults:
  - {when: {txn.opened: {role: leader}, nth: 5}, do: {shutdown: broker-2}, for: 10ms}
  - {at: 0ms, do: {power-loss: {node: broker-1, torn: {partition: orders/0, at: 92%}}}, for: 10ms}
expect: {}
