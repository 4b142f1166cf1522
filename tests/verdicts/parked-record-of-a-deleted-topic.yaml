scenario: parked-record-of-a-deleted-topic
title: A parked record of a deleted topic is processed after a record of its successor
seed: 9430748
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    send:
      - {topic: orders, count: 160, every: 20ms, start: 5000ms, key: all, wait: true}
      - {topic: orders, count: 57, every: 100ms, start: 5000ms, key: "customer-{n % 12}", size: 2KiB}
    on.restart: again
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, fails: [{record: shop/3, until: 7s}], on.error: park-key}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: after}
faults:
  - {when: {producer.identified: {}}, do: {shutdown: "leader(orders/2)"}, for: 26757ms}
  - {at: 6119ms, do: {delete-topic: orders}}
expect: {}
