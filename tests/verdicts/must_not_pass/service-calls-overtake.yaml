# key-order violated, total-order violated; order-key 4
scenario: service-calls-overtake
title: Service calls overtake
services: {stock: {takes: "uniform(1ms, 200ms)", effect: stock}}
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  shop: {send: {calls: [stock], count: 6, every: 1ms, key: k, number: "n"}, on.failure: resend}
faults: []
expect: {guarantee: [key-order, total-order, at-most-once]}
