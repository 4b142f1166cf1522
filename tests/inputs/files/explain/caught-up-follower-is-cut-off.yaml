scenario: caught-up-follower-is-cut-off
title: Caught up follower is cut off
seed: 39216135
cluster:
  brokers: 3
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  disk: none
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 3]]}
    payments: {replication.factor: 3, config: {min.insync.replicas: 1}}
    mails: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: 1}
    send:
      - {topic: payments, count: 126, every: 100ms, size: 100B}
      - {topic: payments, count: 232, every: 10ms, key: "customer-{n % 12}"}
    database: {payments: {write: outbox, rollback: [shop/1]}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: payments
faults:
  - {at: 10737ms, do: {power-loss: {node: "follower(payments/0, 2)", torn: {partition: payments/0, at: 38%}}}, until: {leader.elected: {}}}
  - {at: 15835ms, do: {isolate: broker-3}, for: ever}
  - {at: 30756ms, do: {heal: all}}
  - {every: "uniform(1s, 5s)", to: 12500ms, do: {isolate: billing-4}, until: {leader.elected: {}}}
expect: {}
