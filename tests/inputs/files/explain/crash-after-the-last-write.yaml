scenario: crash-after-the-last-write
title: Crash after the last write
seed: 36194558
cluster:
  brokers: 5
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3, replicas: [[4, 5, 1]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[3, 4, 5], [4, 5, 1], [5, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: payments, count: 11, rate: 500/s, key: "customer-{n % 12}", size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: payments
    process: {commit: {when: after, every: record}}
  mailer:
    consumer: {group.id: mailer}
    subscribe: [payments, orders]
faults:
  - {at: 7ms, do: {crash-at: {node: broker-4, operation: 1, applied: whole}}, for: 11711ms}
  - {when: {message.sent: {api: ListOffsets, kind: request}}, do: {crash: broker-5}, for: 865ms}
  - {at: 8ms, do: {one-way: {from: shop, to: broker-3}}, for: 4197ms}
expect: {}
