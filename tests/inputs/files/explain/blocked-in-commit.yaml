scenario: blocked-in-commit
title: A synchronous commit outlasts its coordinator
seed: 22940045
cluster:
  brokers: 2
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  cpu: none
  topics:
    orders: {partitions: 3, replication.factor: 2}
    payments: {replicas: [[2]]}
    mails: {partitions: 4, replication.factor: 2}
clients:
  shop:
    producer: {acks: 1, delivery.timeout.ms: 40s}
    send: {topic: payments, count: 59, every: 100ms, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, isolation.level: read_committed}
    assign: [payments/0]
    process: {takes: "uniform(1ms, 50ms)", threads: {count: 4, by: key}, commit: {when: after, every: 5}}
faults:
  - {at: 3516ms, do: {power-loss: {node: broker-1}}}
  - {at: 2663ms, do: {pause: broker-2}, for: 4123ms}
expect: {}
