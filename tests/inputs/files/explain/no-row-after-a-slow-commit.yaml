scenario: no-row-after-a-slow-commit
title: No row after a slow commit
seed: 39259642
cluster:
  brokers: 3
  controllers: 4
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    mails: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]], config: {max.message.bytes: 1000B}}
clients:
  shop:
    producer: {compression.type: lz4, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 116, every: 100ms, start: 1000ms, key: "customer-{n % 12}", value: "order {n}"}
    database: {orders: {write: queue-first}}
  billing:
    consumer: {group.id: billing, max.poll.interval.ms: 5000}
    assign: [orders/0, orders/1, orders/2]
    process: {effect: charge}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
  - {at: 7206ms, do: {cut: [broker-3, broker-1]}, for: 3122ms}
  - {at: 7206ms, do: {cut: [broker-3, broker-2]}, for: 4368ms}
  - {at: 7776ms, do: {power-loss: broker-3}, for: 1338ms}
  - {at: 5470ms, do: {crash: controller()}, for: 11684ms}
expect: {}
