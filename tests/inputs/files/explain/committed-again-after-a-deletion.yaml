scenario: committed-again-after-a-deletion
title: Committed again after a deletion
seed: 35607493
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  disk: memory
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, buffer.memory: 32KiB}
    send: {topic: payments, count: 151, every: 50ms, key: "{n}"}
    on.failure: alarm
    on.restart: again
  web:
    producer: {retry.backoff.ms: 10}
    send: {topic: orders, count: 12, every: 100ms, size: 2KiB}
  billing:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: payments
    process: {effect: charge, commit: {when: before, every: record}}
  mailer:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, metadata.max.age.ms: 2000, partition.assignment.strategy: cooperative-sticky, auto.commit.interval.ms: 1000}
    subscribe: payments
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
  stats:
    consumer: {group.id: stats, partition.assignment.strategy: cooperative-sticky}
    assign: [payments/0, payments/1]
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments}, fails: [{record: shop/6, until: 20s}], on.error: retry}
faults:
  - {at: 1003ms, do: {delete-topic: payments}}
  - {at: 2148ms, do: {create-topic: {topic: payments}}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 2}, do: lose}
  - {at: 6174ms, do: {crash: broker-2}, for: 3056ms}
  - {at: 1320ms, do: {reassign: {partition: payments/0, replicas: [1, 3, 2]}}}
  - {at: 2254ms, do: {reassign: {partition: payments/0, replicas: [3, 1, 2]}}}
expect: {}
