scenario: committed-then-corrupted
title: An acks=1 record is replicated and committed, and then a bit of it flips on the leader
cluster: {brokers: 3, topics: {orders: {replicas: [[1, 2, 3]]}}}
clients:
  shop: {producer: {acks: 1}, send: {topic: orders, count: 1}}
faults:
  - {at: 2s, do: {disk.corrupt: {node: broker-1, partition: orders/0, offset: 0}}}
expect: {lost-acked: 1}
