scenario: error-that-no-retry-helps
title: Error that no retry helps
seed: 38962492
cluster:
  brokers: 4
  features: {transaction.version: 1}
  config: {log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3, transaction.state.log.min.isr: 1}
  disk: memory
  topics:
    orders: {replication.factor: 3, replicas: [[3, 4, 1]], config: {unclean.leader.election.enable: true}}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 1]]}
    mails: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    instances: 3
    producer: {acks: 1, retries: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: payments, count: 160, every: 20ms, key: all, partition: 0}
      - {topic: mails, count: 265, key: "customer-{n % 12}", size: 100B}
    on.failure: stop
faults:
  - {at: 1477ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-4, by: 1441ms}}, for: 1541ms}
  - {at: 1477ms, do: {elect: {partition: payments/0, leader: broker-3}}}
  - {at: 1822ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 1974ms}
  - {at: 1822ms, do: {elect: {partition: payments/0}}}
  - {at: 410ms, do: {cut: [broker-2, broker-3]}, for: 48979ms}
  - {at: 410ms, do: {cut: [broker-2, broker-4]}, for: 49121ms}
  - {at: 45710ms, do: {crash: broker-2}, for: 200ms}
expect: {}
