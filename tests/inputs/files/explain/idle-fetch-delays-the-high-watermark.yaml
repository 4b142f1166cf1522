scenario: idle-fetch-delays-the-high-watermark
title: Idle fetch delays the high watermark
seed: 24678234
cluster:
  brokers: 5
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 5], [4, 5, 1]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 5]]}
clients:
  shop:
    profile: java-3.0
    producer: {delivery.timeout.ms: 40s}
    send: {topic: orders, count: 59, partition: 2, size: 2KiB}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, max.poll.interval.ms: 5000, auto.commit.interval.ms: 1000}
    subscribe: [orders, payments]
    process: {takes: 1ms, effect: charge}
faults:
  - {at: 0ms, do: {cut: [broker-3, broker-4]}, for: 10507ms}
  - {at: 759ms, do: {shutdown: broker-3}, for: 9055ms}
expect: {}
