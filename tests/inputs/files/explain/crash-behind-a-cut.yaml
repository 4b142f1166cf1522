scenario: crash-behind-a-cut
title: Crash behind a cut
seed: 34434691
cluster:
  brokers: 5
  config: {log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 5], [4, 5, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {compression.type: gzip, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 25, every: 500ms, start: 5000ms, key: "customer-{n % 12}", wait: true}
    on.failure: alarm
faults:
  - {after: {node.started: {}, by: 1ms}, do: {crash: "leader(payments/1)"}, for: 897ms}
  - {at: 12361ms, do: {cut: [broker-5, broker-1]}, until: {isr.shrunk: {}}}
  - {at: 7506ms, do: {cut: [broker-5, broker-1]}, for: 4903ms}
  - {at: 7506ms, do: {cut: [broker-5, broker-2]}, for: 3265ms}
  - {at: 7637ms, do: {crash: broker-5}, for: 1690ms}
expect: {}
