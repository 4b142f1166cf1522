scenario: skipped-before-the-topic-is-deleted
title: A record is skipped, and its topic is deleted before the first commit
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 5}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 60000}
    subscribe: orders
    process: {fails: [{record: shop/2, until: 30s}], on.error: skip}
faults:
  - {at: 5s, do: {delete-topic: orders}}
expect: {lost-effect: 1}
