scenario: restarts-extend-the-first-rebalance
title: Restarts extend the first rebalance
seed: 25012101
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 3}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 4, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 160, every: 50ms, partition: 0}
    database: {orders: {write: outbox, relay.every: 1s}}
  billing:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false}
    subscribe: orders
    process: {commit: {when: after, async: true}}
faults:
  - {every: "3s", to: 13535ms, do: {crash: billing-2}, for: 200ms}
expect: {}
