scenario: pause-outlasts-the-session
title: Pause outlasts the session
seed: 33163732
cluster:
  brokers: 3
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  disk: memory
  topics:
    orders: {partitions: 2, replicas: [[2], [3]]}
    payments: {partitions: 3, replication.factor: 3}
clients:
  shop:
    instances: 3
    send: {topic: payments, count: 29, every: 200ms, key: "{n}"}
    database: {payments: {write: outbox}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: [payments, orders]
    process: {takes: 500ms, commit: {when: after, upto: highest}}
  mailer:
    profile: librdkafka-1.8
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: sticky, auto.commit.interval.ms: 1000}
    subscribe: [payments, orders]
    process: {takes: 5ms, sink: {sqlite: payments, inbox: check-first}}
faults:
  - {when: {record.polled: {}}, do: {one.of: [{crash: broker-2}, {pause: mailer}]}, for: 47671ms}
  - {at: 616ms, do: {reassign: {partition: payments/0, replicas: [3, 1, 2]}}}
expect: {}
