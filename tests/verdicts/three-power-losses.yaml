# seeds 1..20
scenario: three-power-losses
title: The last broker that led comes back shorter, and leads
cluster: {brokers: 3, config: {min.insync.replicas: 2}, topics: {orders: {replication.factor: 3}}}
clients:
  shop: {producer: {acks: all}, send: {topic: orders, count: 50, every: 10ms}}
faults:
  - {at: 2s, do: {power-loss: {node: broker-1, keep: by-seed}}, for: 2s}
  - {at: 2s, do: {power-loss: {node: broker-2, keep: by-seed}}, for: 2s}
  - {at: 2s, do: {power-loss: {node: broker-3, keep: by-seed}}, for: 2s}
expect: {guarantee: none, acked: 50}
