scenario: response-waits-for-a-slower-thread
title: A Produce response is ready before the previous one has left
seed: 11435
cluster:
  brokers: 2
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  disk: hdd
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 20, key: "customer-{n % 12}"}
    on.restart: next
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    assign: [orders/0]
faults:
  - {when: {hw.advanced: {}}, do: {shutdown: "leader(orders/0)"}, for: 10ms}
  - {when: {message.sent: {api: InitProducerId, kind: request, from: shop}}, do: {hold: {}}, for: 200ms}
expect: {guarantee: none}
