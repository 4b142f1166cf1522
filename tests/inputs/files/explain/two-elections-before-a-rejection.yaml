scenario: two-elections-before-a-rejection
title: Two elections before a rejection
seed: 44374991
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: hdd
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 4]]}
clients:
  shop:
    profile: java-3.0
    send:
      - {topic: orders, count: 110, rate: 500/s, start: 5000ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 222, start: 1000ms, partition: 0, size: 100B}
  web:
    instances: 3
    send: {topic: orders, count: 10, rate: 500/s, start: 1000ms, key: "{n}", size: 100B}
  app:
    profile: librdkafka-1.8
    producer: {acks: 0, retry.backoff.ms: 10}
    send: {topic: orders, count: 21, every: 1000ms, value: "order {n}", wait: true}
    on.failure: stop
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {effect: charge, commit: {when: after, upto: highest}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {effect: charge, commit: after}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, group.instance.id: desk}
    subscribe: orders
faults:
  - {at: 5077ms, do: {cut: [broker-2, broker-3]}, for: 377ms}
  - {at: 5377ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-4, by: 1496ms}}, for: 1596ms}
  - {at: 5377ms, do: {elect: {partition: orders/0, leader: broker-3}}}
  - {at: 5404ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 2946ms}
  - {at: 5404ms, do: {elect: {partition: orders/0}}}
  - {when: {record.processed: {}, nth: 26}, do: {crash: "owner(orders/0, mailer)"}, for: 47442ms}
  - {at: 5213ms, do: {reassign: {partition: orders/0, replicas: [4, 2, 3, 1], throttle: 20KB/s}}}
expect: {}
