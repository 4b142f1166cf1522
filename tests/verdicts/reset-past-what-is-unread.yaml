scenario: reset-past-what-is-unread
title: The group's offsets are set to a time before it has read anything
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop:
    send: {topic: orders, count: 50, every: 100ms}
  billing:
    start: 7s
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge}
faults:
  - {at: 6s, do: {reset-offsets: {group: billing, topic: orders, to: 1s}}}
expect: {guarantee: none}
