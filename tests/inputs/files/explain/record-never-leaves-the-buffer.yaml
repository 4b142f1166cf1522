scenario: record-never-leaves-the-buffer
title: Record never leaves the buffer
seed: 35041087
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3, config: {compression.type: uncompressed}}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {compression.type: gzip}
    send: {topic: orders, count: 25, every: 50ms, size: 2KiB}
  web:
    producer: {acks: 0}
    send:
      - {topic: orders, count: 54, every: 1000ms, start: 1000ms, key: "customer-{n % 12}", value: "order {n}"}
      - {topic: orders, count: 167, rate: 500/s, key: "customer-{n % 12}", value: "order {n}"}
    on.restart: next
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {when: {record.sent: {node: shop}}, do: {crash: shop}, for: 1289ms}
expect: {}
