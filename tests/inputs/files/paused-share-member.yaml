scenario: paused-share-member
title: A lock outlasts the membership of its holder
cluster:
  version: "4.2"
  brokers: 3
  topics: {orders: {partitions: 1}}
  groups:
    billing: {share.auto.offset.reset: earliest, share.record.lock.duration.ms: 60s}
clients:
  shop:
    send: {topic: orders, count: 1, start: 12s}
  billing:
    share-consumer: {group.id: billing}
    subscribe: orders
    process: {takes: 2s}
faults:
  - {at: 13s, do: {pause: billing}, for: 70s}
expect: {lost-delivery: 0}
