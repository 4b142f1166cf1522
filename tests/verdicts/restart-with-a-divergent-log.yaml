scenario: restart-with-a-divergent-log
title: A former leader restarts with as many records as the committed log, in another order
cluster:
  brokers: 3
  topics:
    orders:
      replicas: [[3, 1]]
clients:
  shop:
    send: {topic: orders}
    database:
      orders: {write: outbox, relay.every: 1s}
  web:
    send: {topic: orders, start: 1s, size: 2KiB}
faults:
  - {at: 528ms, do: {cut: [broker-3, broker-1]}}
  - {at: 3.307s, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 47.073s, do: {shutdown: broker-3}}
expect: {}
