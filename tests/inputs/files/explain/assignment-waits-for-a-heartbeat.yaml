scenario: assignment-waits-for-a-heartbeat
title: Assignment waits for a heartbeat
seed: 46081312
cluster:
  brokers: 3
  config: {log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {buffer.memory: 32KiB}
    send: {topic: orders, count: 86, every: 50ms, key: "customer-{n % 12}", size: 100B, wait: true}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 500ms, threads: 4, effect: charge, commit: after}
  mailer:
    instances: 3
    consumer: {group.id: mailer, group.protocol: consumer}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: never}
faults:
  - {at: 100ms, do: {disk.full: {node: broker-3}}, for: 4229ms}
expect: {}
