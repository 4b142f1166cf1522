scenario: first-shop
title: A shop, three brokers and a billing service
cluster:
  brokers: 3
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 5, start: 4s, every: 100ms, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
faults:
  - {at: 4.15s, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 20s}
  - {at: 4.25s, do: {crash: broker-1}, for: 20s}
expect: {guarantee: at-least-once}
