scenario: expiry-before-an-idle-id
title: Expiry before an idle id
seed: 42759291
cluster:
  brokers: 3
  config: {message.max.bytes: 1000B, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, transaction.state.log.num.partitions: 2, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 3, replication.factor: 3, config: {max.message.bytes: 1000B}}
    mails: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    profile: java-3.0
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send: {topic: payments, count: 160, every: 20ms, start: 5000ms, partition: 1, value: "order {n}", transaction: {records: 5}}
faults:
  - {at: 7121ms, do: {one.of: [{crash: broker-1}, {pause: shop}]}, for: 9098ms}
  - {every: "3s", to: 12300ms, do: {crash: broker-3}, for: 975ms}
expect: {}
