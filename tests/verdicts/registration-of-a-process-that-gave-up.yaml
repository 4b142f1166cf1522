scenario: registration-of-a-process-that-gave-up
title: A delayed registration makes the controller take a clean shutdown for an unclean one
seed: 3031293
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, num.io.threads: 1, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 2, replicas: [[3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 156, every: 50ms, key: "customer-{n % 12}"}
  web:
    send: {topic: orders, count: 203, every: 10ms, value: "order {n}", wait: true}
    on.restart: resend
  app:
    profile: librdkafka-1.8
    send: {topic: orders, count: 56, rate: 500/s, size: 100B}
  billing:
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: after}
faults:
  - {at: 2254ms, do: {power-loss: {node: broker-1, keep: by-seed}}}
  - {at: 1858ms, do: {shutdown: "leader(orders/0)"}, for: 789ms}
  - {at: 4768ms, do: {cut: [controller-1, broker-3]}, until: {group.rebalanced: {}}}
expect: {guarantee: none}
