scenario: producer-ids-from-a-former-controller
title: Producer ids from a former controller
seed: 32538322
cluster:
  brokers: 3
  controllers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[2, 3], [3, 1]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: 1}
    send: {topic: orders, count: 16, key: "customer-{n % 12}"}
  web:
    producer: {acks: all, delivery.timeout.ms: 40s}
    send: {topic: orders, count: 55, rate: 500/s, key: "customer-{n % 12}", partition: 0}
  app:
    producer: {compression.type: snappy}
    send: {topic: orders, count: 160, start: 5000ms}
    on.failure: resend
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.max.wait.ms: 50}
    subscribe: orders
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 1ms, commit: after}
faults:
  - {when: {message.delivered: {api: SyncGroup, kind: request, from: billing-1}}, do: {crash: "leader(orders/1)"}, for: 675ms}
  - {at: 0ms, do: {isolate: controller()}, for: 13844ms}
expect: {}
