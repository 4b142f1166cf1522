scenario: retry-before-a-rollback
title: Retry before a rollback
seed: 49137386
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 2}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 32, every: 1ms, start: 1000ms, partition: 0, size: 2KiB}
    database: {orders: {write: queue-first, rollback: [shop/5]}}
    on.restart: next
  billing:
    profile: librdkafka-1.8
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
  stats:
    profile: librdkafka-1.8
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 20ms, effect: charge}
faults:
  - {at: 1005ms, do: {crash-at: {node: broker-1, operation: 1, applied: part}}, for: 22538ms}
  - {when: {message.delivered: {api: SyncGroup, kind: request, from: mailer}}, do: {pause: shop}, for: 10922ms}
  - {at: 1024ms, do: {crash: broker-3}, for: 11430ms}
  - {at: 1074ms, do: {wipe: broker-3}}
expect: {}
