scenario: let-go-and-then-all-power
title: Records are deleted, and then all brokers lose their power; what was deleted is not lost
cluster: {brokers: 3, topics: {orders: {partitions: 1, replication.factor: 3}}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 100, every: 10ms, start: 1s}}
faults:
  - {at: 3s, do: {delete-records: {partition: orders/0, before: 60}}}
  - {at: 3500ms, do: {power-loss: {node: brokers, keep: none}}, for: 2s}
expect: {guarantee: none, lost-acked: 40}
