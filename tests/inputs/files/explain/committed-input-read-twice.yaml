scenario: committed-input-read-twice
title: A pause repeats a record of a committed transaction
seed: 20479452
cluster:
  brokers: 1
  controllers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]]}
    payments: {partitions: 2}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {acks: all, transactional.id: shop-tx}
    send: {topic: orders, count: 160, every: 50ms, key: "{n}", size: 100B, transaction: {records: 2}}
    on.failure: ignore
  web:
    producer: {transactional.id: web-tx}
    send: {topic: payments, count: 17, every: 1000ms, key: "customer-{n % 12}", size: 100B, transaction: {records: 5, abort: 3}}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: [payments, orders]
    process: {takes: 1ms, commit: {when: after, every: record}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, metadata.max.age.ms: 2000, isolation.level: read_committed}
    subscribe: payments
    process: {sink: {sqlite: payments, inbox: check-first}, commit: stored}
faults:
  - {when: {record.processed: {}, nth: 10}, do: {pause: "owner(payments/0, billing)"}, for: 51000ms}
  - {at: 6988ms, do: {isolate: controller()}, for: 6461ms}
expect: {}
