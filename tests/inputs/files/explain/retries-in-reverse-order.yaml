scenario: retries-in-reverse-order
title: Retries in reverse order
seed: 24371213
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]], config: {compression.type: uncompressed}}
clients:
  shop:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 25, every: 1ms, start: 5000ms, key: all, partition: 0, size: 2KiB}
faults:
  - {at: 5002ms, do: {disk.stall: {node: broker-3}}}
  - {at: 5002ms, do: {crash: "leader(orders/0)"}}
expect: {}
