scenario: deleted-records-come-back
title: A consumer starts after deleted records, and the next leader still has them
cluster: {brokers: 3, config: {min.insync.replicas: 2}, topics: {orders: {replicas: [[1, 2, 3]]}}}
clients:
  shop: {send: {topic: orders, count: 5}}
  billing: {start: 1100ms, consumer: {auto.offset.reset: earliest}, assign: [orders/0]}
faults:
  - {at: 900ms, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 5s}
  - {at: 1s, do: {delete-records: {partition: orders/0, before: 2}}}
  - {at: 2s, do: {crash: broker-1}, for: 40s}
expect: {guarantee: none, lost-delivery: 0}
