scenario: late-produce-joins-a-later-transaction
title: A held Produce request gets its response after its transaction was aborted
seed: 9421734
cluster:
  brokers: 2
  version: "4.2"
  config: {offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 3}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 4000}
    send: {topic: orders, count: 160, every: 20ms, partition: 0, size: 100B, transaction: {records: 3, abort: 50}}
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, isolation.level: read_committed}
    subscribe: orders
faults:
  - {at: 2004ms, do: {hold: {api: Produce, kind: request, from: shop}}, for: 10081ms}
expect: {guarantee: none}
