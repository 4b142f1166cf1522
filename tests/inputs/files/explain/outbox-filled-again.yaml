scenario: outbox-filled-again
title: Outbox filled again
seed: 25145060
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]], config: {compression.type: uncompressed}}
clients:
  shop:
    producer: {acks: 1, compression.type: zstd}
    send: {topic: orders, count: 144, every: 100ms, start: 200ms, size: 100B}
    database: {orders: {write: outbox}}
    on.restart: again
  web:
    send: {topic: orders, count: 10, every: 1000ms, start: 200ms, key: "customer-{n % 12}", partition: 1, size: 2KiB}
    on.restart: next
  billing:
    consumer: {group.id: billing, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {effect: charge, commit: {when: after, async: true}}
faults:
  - {at: 6813ms, do: {crash: shop}}
  - {at: 10719ms, do: {start: shop}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 2}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
