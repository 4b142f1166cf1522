# seeds 1..10
scenario: the-cleaner-was-faster
title: A reader that was away finds the last record of each key
cluster:
  brokers: 3
  config:
    min.insync.replicas: 2
    log.cleaner.backoff.ms: 1s
    log.cleaner.min.cleanable.ratio: 0.1
    offsets.topic.segment.bytes: 1KiB
    offsets.topic.num.partitions: 1
  topics:
    prices: {partitions: 1, replicas: [[1, 2, 3]], config: {cleanup.policy: compact, segment.bytes: 2000, delete.retention.ms: 5s}}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, batch.size: 1000}
    send:
      - {topic: prices, count: 300, every: 100ms, key: "item-{n % 5}", value: "price {n}"}
      - {topic: prices, start: 3s, key: gone, value: price}
      - {topic: prices, start: 6s, key: gone, value: null}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: prices
    process: {takes: 1ms, effect: seen, commit: {when: after, every: record}}
faults:
  - {at: 9s, do: {crash: billing}, for: 1s}
  - {at: 9s, do: {crash: broker-1}, for: 5s}
expect:
  guarantee: none
  acked: 302
  lost-acked: 0
  processed: "<= 200"
  reaches: [records.compacted, tombstone.made]
