scenario: two-followers-miss-an-election
title: Two followers miss an election
seed: 25909936
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {compression.type: zstd, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 28, every: 500ms, key: "customer-{n % 12}"}
  web:
    producer: {max.block.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 150, rate: 500/s, start: 5000ms}
  billing:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {at: 3396ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 10135ms}}, for: 10235ms}
  - {at: 3396ms, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 3650ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 11923ms}
  - {at: 3650ms, do: {elect: {partition: orders/0}}}
expect: {}
