scenario: written-after-the-timeout
title: Written after the timeout
seed: 29385597
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]], config: {max.message.bytes: 1000B}}
clients:
  shop:
    instances: 2
    producer: {enable.idempotence: false, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 53, every: 1000ms, key: "{n}", wait: true}
    database: {orders: {write: queue-first}}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop-1}}, do: {lose: {notice: silence}}}
  - {at: 30913ms, do: {isolate: shop-2}, for: 15879ms}
expect: {}
