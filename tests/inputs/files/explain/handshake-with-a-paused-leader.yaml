scenario: handshake-with-a-paused-leader
title: Handshake with a paused leader
seed: 37513110
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.roll.jitter.ms: 900, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
    payments: {partitions: 2, replication.factor: 2, replicas: [[2, 1], [1, 2]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: all, enable.idempotence: false}
    send: {topic: payments, count: 161, every: 1ms, key: "customer-{n % 12}", size: 100B}
    database: {payments: {write: database-first}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms, sink: {sqlite: payments, inbox: insert-first}, commit: {when: stored, rescan: true}}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.protocol: consumer, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {effect: charge}
faults:
  - {at: 1ms, do: {pause: "leader(payments/1)"}, for: 22020ms}
expect: {}
