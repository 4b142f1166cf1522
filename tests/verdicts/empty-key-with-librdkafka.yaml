scenario: empty-key-with-librdkafka
title: librdkafka spreads an empty key
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {partitions: 10, replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0, enable.idempotence: true, batch.size: 1000}, send: {topic: orders, count: 40, key: "", size: 1KB, every: 20ms, start: 1s}, profile: librdkafka-2.0}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], start: 5s, process: {effect: charge, commit: after}}
expect: {}
