scenario: former-owner-processes-lost-records
title: A paused member processes lost records, whose offsets now hold others
# Those others are processed only once.
seed: 9121241
cluster:
  brokers: 5
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replicas: [[1], [2], [3]]}
    payments: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, linger.ms: 50}
    send: {topic: orders, count: 137, every: 100ms, key: "customer-{n % 12}", size: 2KiB}
    on.failure: ignore
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 20ms, threads: {count: 2, by: partition}, commit: before}
faults:
  - {when: {record.processed: {}, nth: 8}, do: {pause: "owner(orders/1, billing)"}, for: 54643ms}
  - {at: 9954ms, do: {power-loss: "coordinator(group billing)"}, for: 691ms}
expect: {guarantee: none}
