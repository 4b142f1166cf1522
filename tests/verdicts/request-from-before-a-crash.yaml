scenario: request-from-before-a-crash
title: A request waits behind one that is not committed yet, its process dies, and the next one is quicker
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replication.factor: 3}}
clients:
  shop:
    send: {topic: orders, count: 100, every: 100ms, key: all}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge}
faults:
  - {at: 1500ms, do: {crash: "follower(orders/0, 1)"}, for: ever}
  - {at: 2300ms, do: {power-loss: shop}, for: ever}
  - {at: 4700ms, do: {start: shop}}
expect: {guarantee: none}
