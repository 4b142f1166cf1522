scenario: shutdown-discards-a-buffer
title: Shutdown discards a buffer
seed: 38181259
cluster:
  brokers: 4
  version: "4.2"
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, log.dirs: "/data/1,/data/2,/data/3", transaction.state.log.num.partitions: 2}
  disk: none
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {linger.ms: 0, transactional.id: shop-tx, transaction.timeout.ms: 2000, request.timeout.ms: 1500}
    send: {topic: orders, count: 160, every: 20ms, partition: 3, size: 100B}
    on.restart: again
  web:
    producer: {transactional.id: web-tx, transaction.timeout.ms: 8000, request.timeout.ms: 1500}
    send: {topic: orders, count: 29, every: 100ms, key: "customer-{n % 12}", size: 100B, transaction: {records: 1}}
    on.restart: again
  app:
    producer: {compression.type: lz4, transactional.id: app-tx}
    send: {topic: orders, count: 22, every: 1ms, start: 1000ms, key: "{n}", transaction: {records: 3, abort: 7}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, isolation.level: read_committed}
    assign: [payments/0]
faults:
  - {when: {marker.appended: {role: leader}}, do: {shutdown: shop}, for: 200ms}
expect: {}
