scenario: watermark-stands-still
title: A follower that heard of the last record, but not of its commit, leads alone
cluster:
  brokers: 2
  config: {min.insync.replicas: 2}
  topics: {orders: {replicas: [[2, 1]]}}
clients:
  shop:
    send: {topic: orders, count: 20, every: 1s}
faults:
  - {after: {hw.advanced: {node: broker-2, partition: orders/0}, nth: 5, by: 20ms}, do: {pause: broker-2}, for: ever}
expect: {guarantee: none}
