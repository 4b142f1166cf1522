scenario: slower-than-the-run
title: There is more work than the run has time
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop:
    send: {topic: orders, count: 3000, every: 10ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10}
    subscribe: orders
    process: {takes: 500ms, effect: charge}
expect: {guarantee: none}
