scenario: stray-in-a-failed-directory
title: A topic is created again while its old log is in a failed directory
seed: 10163116
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 4, replication.factor: 2}
    payments: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    profile: librdkafka-2.0
    send: {topic: payments, count: 118, every: 50ms, key: "customer-{n % 12}"}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: payments
    process: {takes: 100ms, sink: {sqlite: payments}, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    subscribe: [payments, orders]
    process: {takes: 20ms, effect: charge, commit: before}
faults:
  - {at: 1019ms, do: {crash-at: {node: broker-1, operation: 1, applied: whole}}, for: 7470ms}
  - {at: 3439ms, do: {delete-topic: payments}}
  - {at: 703ms, do: {disk.error: {node: broker-3, nth: 18, operation: read}}, for: 7674ms}
expect: {guarantee: none}
