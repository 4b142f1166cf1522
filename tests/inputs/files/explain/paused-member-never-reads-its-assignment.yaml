scenario: paused-member-never-reads-its-assignment
title: Paused member never reads its assignment
seed: 28037806
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 2, replication.factor: 3}
    payments: {replication.factor: 3, replicas: [[3, 1, 2]]}
    mails: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    instances: 3
    send: {topic: mails, count: 20, every: 50ms, partition: 0}
    database: {mails: {write: outbox, relay.every: 1s}}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: latest, max.poll.interval.ms: 5000}
    subscribe: mails
faults:
  - {at: 113ms, do: {one.of: [{crash: "leader(mails/0)"}, {pause: billing-2}]}, for: ever}
expect: {}
