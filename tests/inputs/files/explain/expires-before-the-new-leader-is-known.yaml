scenario: expires-before-the-new-leader-is-known
title: Expires before the new leader is known
seed: 35376870
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]]}
    payments: {replication.factor: 2}
clients:
  shop:
    producer: {linger.ms: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 23, every: 200ms, start: 5000ms, partition: 0, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [payments/0]
    process: {takes: 1ms, sink: {sqlite: payments, inbox: insert-first}, fails: [{record: shop/7, until: 7s}], on.error: retry}
faults:
  - {at: 7509ms, do: {crash: broker-2}, for: 3619ms}
  - {at: 7559ms, do: {wipe: broker-2}}
expect: {}
