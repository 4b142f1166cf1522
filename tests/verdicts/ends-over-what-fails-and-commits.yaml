scenario: ends-over-what-fails-and-commits
title: Told to end, a consumer commits what it has polled, a record that still fails included
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop:
    send: {topic: orders, count: 20, key: all}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge, fails: [{record: shop/8, until: 9s}]}
faults:
  - {at: 6s, do: {shutdown: billing}, for: 2s}
expect: {guarantee: none}
