# Public source: Kafka documentation of delete.retention.ms (who reads more slowly than that may miss a deletion)
scenario: tombstone-missed
title: Deleted while it was away
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.cleaner.backoff.ms: 1s}
  topics:
    prices: {partitions: 1, replication.factor: 3, config: {cleanup.policy: compact, delete.retention.ms: 3s, segment.bytes: 500, min.cleanable.dirty.ratio: 0.01}}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send:
      - {topic: prices, key: old, value: "1 euro"}
      - {topic: prices, start: 5s, key: old, value: null}
      - {topic: prices, start: 6s, count: 100, every: 100ms, key: "p-{n % 3}", value: "price {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6s}
    subscribe: prices
    process: {takes: 1ms, effect: price, commit: after}
faults:
  - {when: {record.processed: {node: billing, record: shop/1}}, do: {crash: billing}, for: 20s}
expect: {guarantee: none, acked: 102, reaches: [tombstone.made, records.compacted]}
