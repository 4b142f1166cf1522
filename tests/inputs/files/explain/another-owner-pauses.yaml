scenario: another-owner-pauses
title: Another owner pauses
seed: 30159132
cluster:
  brokers: 5
  config: {offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, config: {compression.type: uncompressed}}
    payments: {replication.factor: 3}
    mails: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 5], [4, 5, 1]]}
clients:
  shop:
    instances: 2
    producer: {acks: 1}
    send: {topic: mails, count: 115, every: 100ms, start: 5000ms, key: "customer-{n % 12}"}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: [mails, orders]
    process: {takes: 500ms, commit: {when: after, every: record}}
faults:
  - {when: {record.processed: {}, nth: 59}, do: {pause: "owner(mails/1, billing)"}, for: 18532ms}
  - {at: 11427ms, do: {reassign: {partition: mails/1, replicas: [2, 5, 3, 4]}}}
  - {at: 12392ms, do: {crash: "leader(mails/1)"}, for: 10721ms}
expect: {}
