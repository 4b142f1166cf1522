scenario: skip-before-the-blamed-crash
title: Skip before the blamed crash
seed: 26492260
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[2, 1], [1, 2]]}
    payments: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]]}
clients:
  shop:
    profile: java-3.0
    instances: 2
    send: {topic: payments, count: 38, every: 200ms, start: 1000ms, size: 100B}
    on.restart: again
  web:
    producer: {acks: 1}
    send: {topic: payments, count: 49, every: 1000ms, start: 1000ms, key: "customer-{n % 12}"}
    database: {payments: {write: outbox, relay.every: 1s, rollback: [web/5]}}
    on.failure: stop
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: latest}
    subscribe: payments
    process: {takes: "uniform(1ms, 50ms)", commit: {when: after, upto: highest}}
faults:
  - {when: {record.processed: {}, nth: 5}, do: {crash: "owner(payments/1, billing)"}, for: 12161ms}
  - {every: "3s", to: 8976ms, do: {power-loss: {node: "leader(payments/1)"}}, for: 10ms}
expect: {}
