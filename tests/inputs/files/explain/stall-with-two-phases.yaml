scenario: stall-with-two-phases
title: Stall with two phases
seed: 26389267
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 3], [3, 4], [4, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1]]}
clients:
  shop:
    send: {topic: orders, count: 38, rate: 500/s, start: 200ms, key: "customer-{n % 12}"}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}}
  mailer:
    profile: librdkafka-1.8
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {message.sent: {api: Produce, kind: request, from: shop}}, do: lose}
  - {at: 224ms, do: {cut: [broker-3, broker-4]}, for: 55200ms}
  - {at: 45524ms, do: {power-loss: broker-3}, for: 44929ms}
expect: {}
