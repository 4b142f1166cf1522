scenario: losses-for-two-reasons
title: Losses for two reasons
seed: 34446091
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: none
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[3, 1], [1, 2], [2, 3], [3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    mails: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 0, delivery.timeout.ms: 40s}
    send:
      - {topic: mails, count: 160, every: 20ms, partition: 0}
      - {topic: orders, count: 26, every: 100ms, size: 100B}
  web:
    send: {topic: orders, count: 383}
  app:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 40, every: 100ms, key: "customer-{n % 12}", size: 2KiB}
faults:
  - {at: 1136ms, do: {pause: broker-1}, until: {group.rebalanced: {}}}
  - {when: {record.sent: {node: shop}, nth: 5}, do: {crash: shop}, for: 2321ms}
  - {at: 2730ms, do: {reassign: {partition: mails/0, replicas: [3, 2, 1], throttle: 1MB/s}}}
  - {at: 2735ms, do: {power-loss: "leader(mails/0)"}, for: 1242ms}
expect: {}
