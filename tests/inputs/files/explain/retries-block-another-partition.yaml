scenario: retries-block-another-partition
title: Retries block another partition
seed: 21093386
cluster:
  brokers: 3
  controllers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 2}
  disk: hdd
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {compression.type: gzip}}
clients:
  shop:
    producer: {max.block.ms: 2000}
    send: {topic: orders, count: 160, every: 50ms, partition: 3, size: 100B}
    database: {orders: {write: queue-first}}
  web:
    producer: {acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 51, every: 1000ms, key: "customer-{n % 12}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments}, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.instance.id: desk}
    assign: [orders/0, orders/1]
    process: {takes: 100ms}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 20ms, fails: [{record: web/1, until: 11s}], on.error: retry}
faults:
  - {at: 1512ms, do: {disk.flush: broker-3}}
  - {when: {message.sent: {api: Metadata, kind: request, from: shop}}, do: {disk.slow: {node: broker-2}}, for: 10291ms}
  - {at: 4471ms, do: {pause: standby(1)}, for: 2640ms}
expect: {}
