scenario: former-leader-commits-its-write
title: Former leader commits its write
seed: 42707898
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {replication.factor: 3, replicas: [[2, 3, 1]], config: {min.insync.replicas: 2}}
clients:
  shop:
    producer: {acks: all}
    send: {topic: payments, count: 16, rate: 500/s, start: 1000ms, key: "{n}", partition: 0, size: 2KiB}
  web:
    producer: {acks: all}
    send: {topic: payments, count: 34, every: 1ms, start: 1000ms, key: "customer-{n % 12}", value: "order {n}"}
    on.restart: again
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: [orders, payments]
    process: {effect: charge}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, check.crcs: false, max.poll.interval.ms: 5000}
    subscribe: payments
    process: {takes: 5ms, commit: {when: before, every: record}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, max.poll.records: 10, auto.commit.interval.ms: 1000}
    subscribe: payments
faults:
  - {at: 1005ms, do: {cut: [broker-2, broker-3]}, for: 595ms}
  - {at: 1305ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-1, by: 1293ms}}, for: 1393ms}
  - {at: 1305ms, do: {elect: {partition: payments/0, leader: broker-3}}}
  - {at: 1550ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 2655ms}
  - {at: 1550ms, do: {elect: {partition: payments/0}}}
expect: {}
