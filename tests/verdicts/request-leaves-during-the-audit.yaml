scenario: request-leaves-during-the-audit
title: An acks=0 request waits for a slow disk of its application until the run has ended
seed: 3628518
cluster:
  brokers: 3
  config: {num.io.threads: 1, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  disk: hdd
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    payments: {replicas: [[2]]}
    mails: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: 0, linger.ms: 50}
    send: {topic: payments, count: 30, every: 50ms, start: 200ms, key: all, partition: 0, value: "order {n}"}
    database: {payments: {write: outbox, relay.every: 1s}}
  web:
    producer: {acks: 0}
    send: {topic: mails, count: 29, every: 1ms, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: [payments, mails]
    process: {takes: 20ms, effect: charge, commit: after}
faults:
  - {at: 883ms, do: {crash: broker-2}}
  - {at: 58591ms, do: {start: broker-2}}
expect: {guarantee: none}
