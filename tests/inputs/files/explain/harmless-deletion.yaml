scenario: harmless-deletion
title: A topic is deleted long before the harm
seed: 26676844
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 399, every: 1ms, key: all, size: 2KiB}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: {count: 4, by: key}, effect: charge, commit: before}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 84ms, do: {pause: billing}, for: 29772ms}
  - {at: 234ms, do: {delete-topic: orders}}
  - {at: 1040ms, do: {create-topic: {topic: orders}}}
  - {at: 1594ms, do: {crash: "leader(orders/0)"}, for: 1534ms}
expect: {}
