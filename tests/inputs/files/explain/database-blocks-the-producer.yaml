scenario: database-blocks-the-producer
title: Database blocks the producer
seed: 26957900
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000}
  disk: hdd
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[3, 1], [1, 2], [2, 3], [3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    instances: 2
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 160, every: 20ms, start: 5000ms, key: "{n}"}
    database: {payments: {write: queue-first}}
    on.failure: alarm
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {when: {row.written: {node: shop-1}}, do: {crash: shop-1}, for: 1388ms}
  - {when: {node.started: {}, nth: 2}, do: {one-way: {from: broker-1, to: broker-2}}}
  - {at: 7093ms, do: {one.of: [{crash: broker-3}, {pause: shop-2}]}, for: 10076ms}
expect: {}
