scenario: outage-outlasts-a-commit
title: Outage outlasts a commit
seed: 35319209
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[3, 1], [1, 2]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    mails: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 3], [3, 1], [1, 2]]}
clients:
  shop:
    producer: {buffer.memory: 32KiB}
    send: {topic: mails, count: 69, every: 100ms, key: all, partition: 2, size: 2KiB}
    on.restart: resend
  billing:
    profile: librdkafka-2.0
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: mails
    process: {takes: 500ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 4365ms, do: {crash: "coordinator(group billing)"}, for: 3099ms}
  - {at: 2160ms, do: {cut: [broker-3, broker-1]}, for: 5484ms}
  - {at: 2276ms, do: {isolate: broker-3}, for: 40418ms}
expect: {}
