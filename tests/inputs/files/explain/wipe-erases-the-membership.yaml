scenario: wipe-erases-the-membership
title: Wipe erases the membership
seed: 36096751
cluster:
  brokers: 1
  config: {log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]], config: {max.message.bytes: 1000B}}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 50ms, key: "customer-{n % 12}"}
    database: {orders: {write: database-first}}
    on.failure: stop
    on.restart: next
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.max.wait.ms: 50, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
faults:
  - {at: 916ms, do: {power-loss: broker-1}}
  - {at: 4232ms, do: {wipe: broker-1}}
  - {at: 4242ms, do: {start: broker-1}}
  - {when: {message.delivered: {api: Metadata, kind: request, from: shop}}, do: {isolate: billing-2}, for: 1762ms}
  - {when: {message.sent: {api: Metadata, kind: response, to: shop}}, do: {delay: 1932ms}}
expect: {}
