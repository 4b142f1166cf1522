scenario: paused-with-a-response-waiting
title: Paused with a response waiting
seed: 32339021
cluster:
  brokers: 3
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    mails: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    instances: 2
    send: {topic: mails, count: 14, every: 100ms, key: all, size: 100B, wait: true}
  web:
    producer: {buffer.memory: 32KiB}
    send:
      - {topic: payments, count: 52, every: 10ms, start: 5000ms, size: 2KiB}
      - {topic: payments, count: 157, every: 1ms, start: 5000ms, key: all, size: 2KiB}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: mails
    process: {takes: "uniform(1ms, 50ms)", commit: after}
faults:
  - {at: 1008ms, do: {isolate: web}, for: 10811ms}
  - {at: 208ms, do: {one.of: [{crash: "leader(mails/0)"}, {pause: billing}]}, for: ever}
  - {at: 383ms, do: {crash-at: {node: broker-2, operation: 1, applied: none}}, for: 51237ms}
  - {at: 277ms, do: {reassign: {partition: mails/0, replicas: [3, 2, 1], throttle: 20KB/s}}}
expect: {}
