scenario: crash-after-the-deciding-election
title: Crash after the deciding election
seed: 32633252
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    mails: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: payments, count: 71, every: 100ms, start: 200ms, partition: 2, size: 2KiB, wait: true}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000}
    subscribe: payments
    process: {takes: 5ms, effect: charge, commit: {when: after, async: true}}
faults:
  - {at: 3329ms, do: {crash: broker-1}, for: 648ms}
  - {at: 6676ms, do: {crash: broker-2}, for: 442ms}
  - {at: 7977ms, do: {crash: broker-3}, for: 1075ms}
  - {at: 2635ms, do: {cut: [broker-3, broker-1]}, for: 614ms}
  - {at: 2935ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 56810ms}}, for: 56910ms}
  - {at: 2935ms, do: {elect: {partition: payments/2, leader: broker-1}}}
  - {at: 3199ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 58955ms}
  - {at: 3199ms, do: {elect: {partition: payments/2}}}
expect: {}
