scenario: replaced-before-it-registers
title: Replaced before it registers
seed: 32563632
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    payments: {replication.factor: 3, replicas: [[2, 3, 1]]}
    mails: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {compression.type: zstd}
    send: {topic: mails, count: 45, key: "customer-{n % 12}", size: 100B}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: mails
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: orders
faults:
  - {at: 0ms, do: {crash: broker-1}, for: 2545ms}
  - {at: 5913ms, do: {crash: broker-2}, for: 2959ms}
  - {at: 10053ms, do: {crash: broker-3}, for: 1193ms}
expect: {}
