scenario: two-followers-then-a-small-isr
title: Two followers then a small isr
seed: 34605585
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3}
    payments: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    mails: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    send: {topic: payments, count: 129, every: 50ms, key: "customer-{n % 12}", size: 100B}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: payments
    process: {effect: charge, commit: {when: after, upto: highest}}
faults:
  - {at: 3618ms, do: {cut: [broker-2, broker-3]}, for: 57295ms}
  - {at: 3618ms, do: {cut: [broker-2, broker-1]}, for: 54900ms}
  - {at: 48918ms, do: {power-loss: broker-2}, for: 16391ms}
  - {every: "exponential(2s)", to: 12996ms, do: {clock.drift: {node: broker-1, ppm: -680}}, for: 10004ms}
expect: {}
