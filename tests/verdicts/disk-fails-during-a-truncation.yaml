scenario: disk-fails-during-a-truncation
title: A follower halts after it has truncated its log, but before it can report that
seed: 3079662
cluster:
  brokers: 3
  config: {log.segment.bytes: 2KiB, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 114, every: 100ms, key: "{n}", size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, session.timeout.ms: 10s}
    subscribe: orders
    process: {threads: 4, effect: charge, fails: [{record: shop/7, until: 14s}], on.error: retry}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer}
    subscribe: orders
    process: {effect: charge}
  stats:
    instances: 2
    consumer: {group.id: stats, group.instance.id: desk, auto.commit.interval.ms: 1000}
    subscribe: orders
faults:
  - {at: 4225ms, do: {disk.error: {node: broker-1, nth: 1, operation: sync}}, for: 23824ms}
  - {at: 1219ms, do: {cut: [broker-2, broker-3]}, for: 385ms}
  - {at: 1519ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-1, by: 1387ms}}, for: 1487ms}
  - {at: 1519ms, do: {elect: {partition: orders/2, leader: broker-3}}}
  - {at: 1554ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 4012ms}
  - {at: 1554ms, do: {elect: {partition: orders/2}}}
  - {when: {record.processed: {}, nth: 2}, do: {crash: "owner(orders/2, mailer)"}, for: 21122ms}
expect: {guarantee: none}
