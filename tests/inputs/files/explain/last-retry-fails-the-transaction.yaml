scenario: last-retry-fails-the-transaction
title: Last retry fails the transaction
seed: 27317403
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4]]}
clients:
  shop:
    producer: {retries: 2, transactional.id: shop-tx, transaction.timeout.ms: 4000, request.timeout.ms: 1500}
    send: {topic: orders, count: 70, every: 100ms, start: 200ms, partition: 1, size: 2KiB, transaction: {records: 3, abort: 21}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments}}
  mailer:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 500ms, sink: {sqlite: payments}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 2626ms, do: {cut: [broker-2, broker-3]}, for: 10952ms}
  - {at: 10426ms, do: {crash: broker-2}, for: 39273ms}
  - {at: 2423ms, do: {cut: [broker-2, broker-3]}, for: 700ms}
  - {at: 2723ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-4, by: 1187ms}}, for: 1287ms}
  - {at: 2723ms, do: {elect: {partition: orders/1, leader: broker-3}}}
  - {at: 3073ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 2048ms}
  - {at: 3073ms, do: {elect: {partition: orders/1}}}
expect: {}
