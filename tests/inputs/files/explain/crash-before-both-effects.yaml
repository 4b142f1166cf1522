scenario: crash-before-both-effects
title: Crash before both effects
seed: 31906522
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {retries: 0}
    send: {topic: orders, count: 70, every: 200ms, start: 200ms, key: "customer-{n % 12}"}
    on.restart: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: {when: after, async: true}}
faults:
  - {at: 1920ms, do: {crash-at: {node: broker-3, operation: 18, applied: whole}}, for: 22224ms}
  - {when: {record.processed: {}, nth: 7}, do: {pause: "owner(orders/0, billing)"}, for: 47994ms}
  - {when: {record.processed: {}, nth: 3}, do: {crash: "owner(orders/0, billing)"}, for: 9628ms}
expect: {}
