scenario: recreation-moves-a-key
title: Recreation moves a key
seed: 34809994
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 160, every: 50ms, start: 200ms, key: "customer-{n % 12}"}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 100ms, threads: {count: 4, by: key}, commit: {when: after, every: 5}}
faults:
  - {at: 6510ms, do: {delete-topic: orders}}
expect: {}
