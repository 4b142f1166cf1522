scenario: equal-bytes-on-a-deposed-leader
title: Two leaders write equal bytes of two producers at the same offset
# The record of the real leader is not lost.
seed: 9113338
cluster:
  brokers: 3
  config: {message.max.bytes: 1000B, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  disk: nvme
  cpu: none
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {max.message.bytes: 1000B}}
clients:
  shop:
    instances: 2
    producer: {enable.idempotence: false, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 52, every: 200ms, key: "customer-{n % 12}"}
    on.failure: stop
  billing:
    consumer: {group.id: billing}
    subscribe: orders
    process: {takes: 5ms, effect: charge, fails: [{record: shop-1/7, until: 3s}], on.error: skip, commit: before}
faults:
  - {at: 2987ms, do: {cut: [broker-3, broker-1]}, for: 656ms}
  - {at: 3287ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 1567ms}}, for: 1667ms}
  - {at: 3287ms, do: {elect: {partition: payments/0, leader: broker-1}}}
  - {at: 3593ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 3052ms}
  - {at: 3593ms, do: {elect: {partition: payments/0}}}
  - {at: 3999ms, do: {cut: [shop-1, broker-3]}, for: 16998ms}
expect: {guarantee: none}
