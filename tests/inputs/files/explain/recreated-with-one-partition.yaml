scenario: recreated-with-one-partition
title: Recreated with one partition
seed: 22111152
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, controlled.shutdown.enable: false, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    instances: 2
    producer: {compression.type: lz4}
    send: {topic: orders, count: 19, every: 500ms, key: "customer-{n % 12}", partition: 1}
  web:
    send: {topic: orders, count: 28, every: 50ms, size: 100B}
  app:
    instances: 3
    producer: {enable.idempotence: false}
    send:
      - {topic: orders, count: 53, start: 5000ms, size: 100B}
      - {topic: orders, count: 49, every: 100ms, start: 5000ms, key: "{n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, client.rack: b}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: before}
faults:
  - {at: 7526ms, do: {elect: {partition: orders/1, leader: broker-1}}}
  - {at: 5951ms, do: {delete-topic: orders}}
  - {at: 7021ms, do: {create-topic: {topic: orders}}}
expect: {}
