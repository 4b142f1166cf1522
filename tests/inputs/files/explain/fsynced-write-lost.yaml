scenario: fsynced-write-lost
title: Fsynced write lost
seed: 27034886
cluster:
  brokers: 2
  features: {transaction.version: 1}
  config: {log.segment.bytes: 2KiB, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.partition.verification.enable: false}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replicas: [[2], [1]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx}
    send: {topic: orders, count: 55, every: 100ms, key: "customer-{n % 12}"}
    on.restart: again
  web:
    producer: {acks: 1, enable.idempotence: false, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 35, every: 10ms, start: 1000ms}
    database: {orders: {write: database-first}}
  billing:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {takes: 1ms}
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, check.crcs: false, group.protocol: consumer, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, threads: {count: 2, by: partition}, commit: {when: after, async: true}}
faults:
  - {at: 1758ms, do: {disk.lose-write: {node: broker-1, nth: 5}}, for: 8638ms}
  - {at: 10396ms, do: {power-loss: broker-1}, for: 10ms}
expect: {}
