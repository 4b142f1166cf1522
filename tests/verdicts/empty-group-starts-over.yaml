scenario: empty-group-starts-over
title: An empty group is deleted, and its generations start at 1 again
cluster:
  brokers: 1
  config: {group.initial.rebalance.delay.ms: 0}
  topics: {orders: {}}
clients:
  shop:
    send: {topic: orders, count: 17, every: 100ms}
    database:
      orders: {write: outbox}
  billing:
    instances: 3
    consumer: {group.id: billing}
    subscribe: orders
faults:
  - {after: {group.rebalanced: {}, by: 1s}, do: {isolate: leader(orders/0)}}
expect: {}
