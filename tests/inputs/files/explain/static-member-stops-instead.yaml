scenario: static-member-stops-instead
title: Static member stops instead
seed: 35783457
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2"}
  cpu: none
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]], config: {compression.type: gzip}}
clients:
  shop:
    producer: {acks: all}
    send:
      - {topic: orders, count: 89, every: 50ms, start: 200ms, key: "{n}", size: 2KiB}
      - {topic: orders, count: 57, start: 200ms, key: "customer-{n % 12}", value: "order {n}"}
    on.restart: again
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 5ms, effect: charge, fails: [{record: shop/3, until: 13s}], on.error: retry}
  stats:
    instances: 4
    consumer: {group.id: stats, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
faults:
  - {at: 1170ms, do: {cut: [broker-1, broker-2]}, for: 9194ms}
  - {at: 1348ms, do: {crash: broker-1}, for: 10659ms}
  - {when: {record.processed: {}, nth: 101}, do: {crash: "owner(orders/2, mailer)"}, for: 10ms}
  - {at: 3894ms, do: {clock.skew: {node: broker-2, by: 91s}}, for: 8501ms}
expect: {}
