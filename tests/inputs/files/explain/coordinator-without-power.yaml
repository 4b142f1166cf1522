scenario: coordinator-without-power
title: Coordinator without power
seed: 28964857
cluster:
  brokers: 3
  config: {num.io.threads: 1, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 2, replication.factor: 3}
    mails: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: payments, count: 133, every: 50ms, key: "customer-{n % 12}", value: "order {n}"}
    on.restart: resend
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: payments
faults:
  - {at: 1074ms, do: {isolate: broker-2}, for: 1500ms}
  - {at: 1670ms, do: {crash: broker-3}, for: 10464ms}
  - {at: 1720ms, do: {wipe: broker-3}}
  - {at: 3057ms, do: {power-loss: {node: "leader(payments/1)", keep: by-seed}}, for: 10560ms}
expect: {}
