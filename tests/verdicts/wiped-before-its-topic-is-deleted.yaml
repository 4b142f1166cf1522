scenario: wiped-before-its-topic-is-deleted
title: A topic is deleted while a wiped broker is down
seed: 593
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]], config: {compression.type: uncompressed}}
    mails: {partitions: 2, replication.factor: 3, config: {min.insync.replicas: 2}}
clients:
  shop:
    send: {topic: payments, count: 160, every: 20ms, partition: 2}
faults:
  - {at: 930ms, do: {crash: broker-3}, for: 6060ms}
  - {at: 980ms, do: {wipe: broker-3}}
  - {at: 8468ms, do: {power-loss: shop}}
  - {at: 13400ms, do: {start: shop}}
  - {at: 5056ms, do: {delete-topic: orders}}
expect: {}
