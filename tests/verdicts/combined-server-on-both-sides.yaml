scenario: combined-server-on-both-sides
title: A network partition has a combined server on both sides, and still ends when the run settles
seed: 9468779
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, log.flush.interval.messages: 1, group.initial.rebalance.delay.ms: 0}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 2, replication.factor: 3}
    mails: {replication.factor: 3, replicas: [[2, 3, 1]]}
clients:
  shop:
    producer: {retries: 2}
    send: {topic: payments, count: 40, every: 100ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  web:
    send: {topic: mails, count: 46, key: all, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [payments/0]
    process: {effect: charge, commit: {when: before, every: record}}
faults:
  - {when: {record.sent: {node: shop}, nth: 3}, do: {crash: shop}, for: 1991ms}
  - {at: 3485ms, do: {elect: {partition: payments/0, leader: "follower(payments/0, 2)"}}}
  - {at: 4568ms, do: {elect: {partition: payments/0}}}
  - {at: 2684ms, do: {partition: [[broker-2], [controller(), broker-1, broker-3]]}}
  - {at: 1819ms, do: {isolate: controller()}, for: 19534ms}
  - {at: 6819ms, do: {isolate: controller()}, for: 14534ms}
expect: {guarantee: none}
