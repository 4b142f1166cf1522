# seeds 1..10
scenario: one-codec-for-all
title: What topics want in another codec than their producers chose is the same records
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]], config: {compression.type: zstd}}
    plain: {partitions: 1, replicas: [[1, 2, 3]], config: {compression.type: uncompressed, cleanup.policy: compact, segment.bytes: 2000, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    producer: {acks: all, compression.type: gzip}
    send:
      - {topic: orders, count: 100, every: 20ms, key: "item-{n % 5}", value: "price {n}"}
      - {topic: plain, count: 100, every: 20ms, key: "item-{n % 5}", value: "price {n}"}
  web:
    producer: {acks: 1, enable.idempotence: false, retries: 10}
    send:
      - {topic: orders, count: 100, every: 20ms, key: "item-{n % 5}", value: "price {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders, plain]
    process: {takes: 1ms, effect: seen, commit: {when: after, every: record}}
faults:
  - {at: 1s, do: {crash: broker-1}, for: 5s}
expect:
  guarantee: none
  lost-acked: 0
  reaches: [batch.recompressed]
