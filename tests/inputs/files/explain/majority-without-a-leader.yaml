scenario: majority-without-a-leader
title: Majority without a leader
seed: 26320039
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    mails: {partitions: 2, replicas: [[1], [2]]}
clients:
  shop:
    profile: librdkafka-2.0
    send: {topic: orders, count: 64, every: 100ms, start: 1000ms, partition: 1}
    on.failure: resend
  web:
    producer: {linger.ms: 50}
    send: {topic: mails, count: 12, every: 1ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments}, commit: {when: after, async: true}}
faults:
  - {at: 2921ms, do: {crash-at: {node: broker-3, operation: 4, applied: part}}, for: 16811ms}
  - {at: 1062ms, do: {power-loss: controller()}, for: 5858ms}
  - {at: 5763ms, do: {reassign: {partition: orders/1, replicas: [3, 2, 1]}}}
expect: {}
