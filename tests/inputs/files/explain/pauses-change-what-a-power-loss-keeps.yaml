scenario: pauses-change-what-a-power-loss-keeps
title: Pauses change what a power loss keeps
seed: 33352587
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]]}
    payments: {partitions: 4, replicas: [[1], [1], [1], [1]]}
    mails: {partitions: 3}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 36, every: 1000ms, partition: 1, size: 100B, wait: true}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 1ms, effect: charge, fails: [{record: shop/2, until: 16s}], on.error: skip}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: [payments, mails]
    process: {threads: {count: 2, by: partition}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    subscribe: orders
    process: {takes: 100ms}
faults:
  - {at: 39575ms, do: {power-loss: {node: "leader(orders/1)"}}, for: 2369ms}
  - {when: {record.processed: {}, nth: 17}, do: {pause: "owner(orders/1, stats)"}, for: 49265ms}
  - {when: {record.processed: {}, nth: 3}, do: {pause: "owner(orders/1, billing)"}, for: 55352ms}
expect: {}
