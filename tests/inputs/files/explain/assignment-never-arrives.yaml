scenario: assignment-never-arrives
title: Assignment never arrives
seed: 23934721
cluster:
  brokers: 4
  config: {offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1]]}
    mails: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {metadata.max.age.ms: 2000}
    send: {topic: mails, count: 14, every: 500ms, start: 1000ms, key: "customer-{n % 12}", partition: 2, size: 2KiB}
  web:
    producer: {delivery.timeout.ms: 40s}
    send:
      - {topic: orders, count: 49, every: 100ms, key: "customer-{n % 12}", value: "order {n}"}
      - {topic: mails, count: 53, every: 50ms, start: 5000ms, key: "customer-{n % 12}", size: 100B}
  app:
    producer: {acks: all, max.in.flight.requests.per.connection: 1}
    send: {topic: mails, count: 30, every: 1ms, start: 1000ms}
  billing:
    consumer: {group.id: billing, group.protocol: consumer}
    subscribe: mails
    process: {effect: charge, commit: {when: after, every: record}}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: mails
faults:
  - {at: 6642ms, do: {elect: {partition: mails/2, leader: "follower(mails/2, 1)", unclean: true}}}
  - {at: 0ms, do: {lose: {api: SyncGroup, kind: response, to: mailer}}, for: 13700ms}
expect: {}
