scenario: crash-while-a-log-is-deleted
title: A broker crashes while it renames the log of a deleted topic, which is then created again
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 5, every: 100ms, start: 20s}}
faults:
  - {at: 1700ms, do: {crash-at: {node: broker-1, operation: 2, applied: whole}}, for: 5s}
  - {at: 1701ms, do: {delete-topic: orders}}
expect: {}
