scenario: broker-cannot-create-the-offsets-topic
title: Broker cannot create the offsets topic
seed: 34151398
cluster:
  brokers: 2
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 1]]}
clients:
  shop:
    producer: {retries: 0}
    send: {topic: orders, count: 5, every: 1ms, size: 100B}
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 1000ms, do: {scale: {client: billing, instances: 2}}}
  - {at: 1ms, do: {power-loss: {node: controller-1}}, for: 10ms}
  - {when: {record.processed: {}, nth: 5}, do: {disk.stall: {node: broker-1}}, for: 688ms}
expect: {}
