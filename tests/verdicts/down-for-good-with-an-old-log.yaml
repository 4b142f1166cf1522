scenario: down-for-good-with-an-old-log
title: One broker leaves for ever, and the others lose what it still has
cluster:
  brokers: 3
  topics: {orders: {replication.factor: 3}}
clients:
  shop:
    send: {topic: orders, count: 50, every: 100ms}
faults:
  - {at: 3s, do: {shutdown: broker-3}, for: ever}
  - {at: 3500ms, do: {power-loss: {node: [broker-1, broker-2], keep: none}}, for: 2s}
expect: {guarantee: none}
