scenario: silent-old-leader
title: A producer waits for a leader without power
seed: 27627559
cluster:
  brokers: 2
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[2, 1], [1, 2]]}
    payments: {partitions: 2, replication.factor: 2, replicas: [[2, 1], [1, 2]]}
    mails: {replication.factor: 2, replicas: [[2, 1]]}
clients:
  shop:
    send: {topic: mails, count: 48, every: 1ms, start: 5000ms, partition: 0, value: "order {n}"}
    on.restart: next
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: payments
faults:
  - {at: 5009ms, do: {power-loss: {node: broker-2, torn: {partition: mails/0, at: 77%}}}}
expect: {}
