scenario: leader-misses-a-smaller-isr
title: Leader misses a smaller isr
seed: 39305542
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, auto.create.topics.enable: false, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    mails: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: payments, count: 155, every: 100ms}
    database: {payments: {write: outbox, relay.every: 1s}}
faults:
  - {after: {hw.advanced: {}, nth: 2, by: 1000ms}, do: {power-loss: {node: "leader(payments/1)"}}, for: 9855ms}
  - {at: 7064ms, do: {partition: [[broker-1], [controller-1, broker-2, broker-3]]}, for: 8734ms}
expect: {}
