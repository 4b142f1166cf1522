scenario: aborted-record-read-twice
title: Aborted record read twice
seed: 22557280
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 2}
    payments: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000, transactional.id: shop-tx}
    send:
      - {topic: orders, count: 157, every: 50ms, key: all, wait: true}
      - {topic: payments, count: 59, every: 100ms, start: 1000ms, size: 2KiB, transaction: {records: 2}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {commit: {when: after, every: record}}
faults:
  - {when: {record.processed: {}, nth: 77}, do: {crash: "owner(orders/2, billing)"}, for: 11568ms}
  - {at: 4649ms, do: {crash: broker-1}, for: 8860ms}
  - {at: 4699ms, do: {wipe: broker-1}}
expect: {}
