scenario: first-commit-lost
title: A consumer crashes before its first commit is stored
seed: 20729372
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    mails: {partitions: 4, replicas: [[3], [1], [2], [3]]}
clients:
  shop:
    send: {topic: orders, count: 23, every: 500ms, partition: 0}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest}
    subscribe: [orders, payments]
    process: {effect: charge, commit: {when: after, async: true}}
faults:
  - {when: {record.processed: {}}, do: {crash: "owner(orders/0, billing)"}, for: 10827ms}
  - {at: 6835ms, do: {crash: "coordinator(group billing)"}, for: 8668ms}
  - {at: 7134ms, do: {pause: controller()}, for: 6559ms}
expect: {}
