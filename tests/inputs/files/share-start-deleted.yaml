scenario: share-start-deleted
title: A second leader starts a share group after retention has deleted its records
cluster:
  version: "4.2"
  config: {log.retention.ms: 7s, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500}
  topics: {orders: {replicas: [[1, 2, 3]]}}
  groups: {workers: {share.auto.offset.reset: earliest}}
clients:
  shop: {send: {topic: orders, count: 5}}
  worker: {share-consumer: {group.id: workers}, subscribe: orders}
faults:
  - {when: {share.acquired: {}}, do: {power-loss: broker-1}, for: 48s}
expect: {guarantee: none}
