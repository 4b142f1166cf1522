scenario: member-pauses-before-it-syncs
title: Member pauses before it syncs
seed: 27579211
cluster:
  brokers: 5
  config: {offsets.topic.num.partitions: 2}
  disk: nvme
  topics:
    orders: {partitions: 4, replication.factor: 3}
clients:
  shop:
    send:
      - {topic: orders, count: 106, every: 10ms, partition: 0}
      - {topic: orders, count: 24, every: 1000ms, partition: 0, size: 2KiB}
  web:
    producer: {max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 30, every: 1000ms}
  app:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 31, every: 10ms}
    database: {orders: {write: queue-first}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000}
    subscribe: orders
    process: {effect: charge, commit: {when: after, async: true}}
faults:
  - {after: {record.appended: {}, nth: 2, by: 10ms}, do: {one.of: [{crash: "leader(orders/0)"}, {pause: billing}]}, for: 13815ms}
expect: {}
