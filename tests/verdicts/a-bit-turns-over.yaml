scenario: a-bit-turns-over
title: A leader serves a damaged batch, and the consumer's program stops over it
cluster: {brokers: 3, topics: {orders: {partitions: 1, replication.factor: 3, config: {min.insync.replicas: 2}}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 20, every: 20ms}}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: orders}
faults:
  - {at: 150ms, do: {disk.corrupt: {node: leader(orders/0), partition: orders/0, offset: 2}}}
expect:
  guarantee: none
  lost-acked: ">= 1"
  processed: 0
  reaches: [disk.damaged, application.stopped]
