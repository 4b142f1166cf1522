scenario: rescan-writes-a-dead-letter
title: Stored work that fails after a restart goes to the dead letter topic
cluster: {brokers: 1, topics: {orders: {partitions: 1}, failed: {partitions: 1}}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 6, key: a}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process:
      takes: 500ms
      sink: {sqlite: payments}
      fails: [{record: shop/4}]
      on.error: {dead-letter: failed}
      commit: {when: stored, rescan: true}
faults:
  - {at: 4s, do: {crash: stats}, for: 1s}
expect: {guarantee: none, processed: 5, sent: 7}
