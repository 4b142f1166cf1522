scenario: two-key-hashes
title: fnv1a and CRC32 in two librdkafka producers
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {partitions: 10, replication.factor: 3}}
clients:
  shop: {producer: {linger.ms: 0, enable.idempotence: true}, send: {topic: orders, count: 20, key: "k{n}", start: 1s}, profile: librdkafka-2.0}
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], start: 5s, process: {effect: charge, commit: after, takes: 5ms}}
  kiosk: {profile: librdkafka-2.0, producer: {enable.idempotence: true, partitioner: fnv1a}, send: {topic: orders, count: 20, key: "k{n}", start: 2s}}
expect: {}
