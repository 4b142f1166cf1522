scenario: a-duplicate-at-the-same-offset-of-two-partitions
title: One record is at offset 0 of two partitions
seed: 2
cluster: {brokers: 1, topics: {orders: {partitions: 2}}}
clients:
  shop: {send: {topic: orders, count: 1}, on.restart: again}
  billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0, orders/1], process: {effect: charge}}
faults:
  - {at: 1s, do: {crash: shop}, for: 1s}
expect: {dup-log: 1, dup-effect: 1}
