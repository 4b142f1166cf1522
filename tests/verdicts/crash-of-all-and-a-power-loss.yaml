scenario: crash-of-all-and-a-power-loss
title: Who ended badly is no longer in sync, and one of them has an empty disk
cluster: {brokers: 3, config: {min.insync.replicas: 2}, topics: {orders: {replication.factor: 3}}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 50, every: 10ms}}
faults:
  - {at: 1.5s, do: {crash: brokers}, for: 2s}
  - {at: 4s, do: {power-loss: {node: "leader(orders/0)", keep: none}}, for: 15s}
expect: {guarantee: none}
