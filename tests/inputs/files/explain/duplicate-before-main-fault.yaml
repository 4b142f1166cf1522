scenario: duplicate-before-main-fault
title: The first of two crashes repeats a record
seed: 26750489
cluster:
  brokers: 2
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
    payments: {partitions: 2, replication.factor: 2, replicas: [[2, 1], [1, 2]]}
    mails: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
clients:
  shop:
    producer: {compression.type: zstd}
    send: {topic: payments, count: 160, every: 20ms, start: 200ms, partition: 0, size: 100B}
    database: {payments: {write: outbox, relay.every: 1s}}
    on.failure: alarm
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false}
    subscribe: payments
    process: {takes: 1ms, effect: charge}
faults:
  - {when: {record.processed: {}, nth: 34}, do: {crash: "owner(payments/0, billing)"}, for: 942ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {record.processed: {}, nth: 6}, do: {crash: "owner(payments/0, billing)"}, for: 30914ms}
expect: {}
