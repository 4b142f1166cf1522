scenario: commit-before-fails
title: Commit before fails
seed: 36905219
cluster:
  brokers: 1
  config: {offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: orders, count: 44, every: 1000ms, start: 200ms, partition: 0, size: 2KiB}
    database: {orders: {write: outbox}}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: latest, max.partition.fetch.bytes: 1KiB, group.protocol: consumer}
    subscribe: orders
    process: {takes: 100ms, effect: charge, fails: [{record: shop/6, until: 9s}], on.error: retry, commit: before}
faults:
  - {when: {record.polled: {}}, do: {pause: billing-1}, for: 8744ms}
  - {after: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 28, by: 1ms}, do: {pause: shop}, for: 10ms}
  - {when: {record.processed: {}, nth: 14}, do: {pause: "owner(orders/0, billing)"}, for: 55253ms}
expect: {}
