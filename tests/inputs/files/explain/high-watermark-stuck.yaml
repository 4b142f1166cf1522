scenario: high-watermark-stuck
title: High watermark stuck
seed: 25566064
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[2, 3], [3, 1], [1, 2], [2, 3]]}
clients:
  shop:
    send:
      - {topic: orders, count: 154, every: 50ms, key: "customer-{n % 12}", size: 100B}
      - {topic: orders, count: 22, size: 2KiB}
  billing:
    consumer: {max.poll.records: 10}
    assign: [orders/0]
    process: {takes: 1ms, effect: charge}
  mailer:
    consumer: {auto.offset.reset: earliest, max.poll.records: 10}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, fails: [{record: shop/4, until: 7s}], on.error: retry}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 20ms, threads: {count: 4, by: key}, effect: charge, sink: {sqlite: payments}, commit: {when: after, upto: highest}}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 10}, do: lose}
  - {at: 5288ms, do: {crash: broker-3}, for: 300ms}
  - {at: 5338ms, do: {wipe: broker-3}}
  - {at: 3212ms, do: {cut: [broker-2, broker-3]}, for: 49626ms}
  - {at: 48512ms, do: {power-loss: broker-2}, for: 1681ms}
expect: {}
