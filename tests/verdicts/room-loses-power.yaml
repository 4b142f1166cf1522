# seeds 1..20
scenario: room-loses-power
title: One fault, and every disk loses what it had not synced
cluster: {brokers: 3, config: {min.insync.replicas: 2}, topics: {orders: {replication.factor: 3}}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 50, every: 10ms}}
faults:
  - {at: 2s, do: {power-loss: brokers}, for: 2s}
expect: {guarantee: none}
