scenario: new-coordinator-repeats-a-commit
title: New coordinator repeats a commit
seed: 23927245
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 4, 1], [4, 1, 2], [1, 2, 3], [2, 3, 4]], config: {min.insync.replicas: 2}}
clients:
  shop:
    producer: {acks: all, compression.type: snappy}
    send: {topic: orders, count: 128, every: 100ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: {when: before, every: record}}
faults:
  - {at: 6888ms, do: {crash: "coordinator(group billing)"}, for: 47764ms}
expect: {}
