scenario: producer-fences-itself
title: Producer fences itself
seed: 38069111
cluster:
  brokers: 2
  features: {transaction.version: 1}
  controllers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]], config: {max.message.bytes: 1000B}}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx, transaction.timeout.ms: 8000}
    send: {topic: orders, count: 229, every: 10ms, key: "customer-{n % 12}", size: 100B, transaction: {records: 5}}
    on.failure: stop
  web:
    instances: 3
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: web-tx, transaction.timeout.ms: 8000}
    send: {topic: orders, count: 20, every: 1ms, key: "{n}", value: "order {n}", transaction: {records: 1}}
  app:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: app-tx, transaction.timeout.ms: 3000}
    send:
      - {topic: orders, count: 47, every: 1ms, start: 200ms, size: 100B, transaction: {records: 50}}
      - {topic: orders, count: 22, every: 1ms, transaction: {records: 5}}
  billing:
    consumer: {group.id: billing, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {effect: charge}
  mailer:
    consumer: {group.id: mailer}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: {count: 4, by: key}, sink: {sqlite: payments, inbox: check-first}}
  stats:
    consumer: {auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    assign: [orders/0]
    process: {takes: "uniform(1ms, 50ms)", sink: {sqlite: payments, inbox: check-first}}
faults:
  - {at: 305ms, do: {cut: [broker-2, broker-1]}, for: 4037ms}
  - {at: 1112ms, do: {crash: broker-2}, for: 1645ms}
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}, nth: 4}, do: {delay: 2s}}
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: lose}
  - {at: 2228ms, do: {power-loss: controller()}, for: 2184ms}
  - {at: 634ms, do: {reassign: {partition: orders/0, replicas: [2, 1], throttle: 1MB/s}}}
  - {at: 1139ms, do: {reassign: {partition: orders/0, replicas: [2, 1], throttle: 20KB/s}}}
expect: {}
