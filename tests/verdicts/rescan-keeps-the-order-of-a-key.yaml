scenario: rescan-keeps-the-order-of-a-key
title: Stored work that is resumed after a restart still waits behind a failed record with its key
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 6, key: a}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process:
      takes: 500ms
      sink: {sqlite: payments}
      fails: [{record: shop/4, until: 9s}]
      on.error: park-key
      commit: {when: stored, rescan: true}
faults:
  - {at: 4s, do: {crash: stats}, for: 1s}
expect: {processed: 6, order-key: 0}
