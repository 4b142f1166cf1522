scenario: isolated-member-among-other-faults
title: Isolated member among other faults
seed: 36460211
cluster:
  brokers: 3
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 3, replication.factor: 2, replicas: [[2, 3], [3, 1], [1, 2]]}
    mails: {replication.factor: 3, replicas: [[2, 3, 1]]}
clients:
  shop:
    send: {topic: mails, count: 114, every: 100ms, start: 200ms, partition: 0, size: 100B, wait: true}
    on.restart: resend
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk}
    assign: [mails/0]
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments, inbox: insert-first}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: [mails, orders]
    process: {takes: 5ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 2261ms, do: {elect: {partition: mails/0, leader: broker-3}}}
  - {at: 3743ms, do: {cut: [broker-2, broker-3]}, for: 56752ms}
  - {at: 3743ms, do: {cut: [broker-2, broker-1]}, for: 55295ms}
  - {at: 49043ms, do: {crash: broker-2}, for: 9522ms}
  - {at: 4464ms, do: {isolate: mailer}, for: 47407ms}
expect: {}
