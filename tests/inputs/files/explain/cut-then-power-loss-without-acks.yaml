scenario: cut-then-power-loss-without-acks
title: Cut then power loss without acks
seed: 31702849
cluster:
  brokers: 3
  features: {transaction.version: 1}
  controllers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 3]]}
    payments: {partitions: 3, replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: orders, count: 252, rate: 500/s, start: 1000ms, partition: 0, size: 2KiB}
    on.failure: resend
  web:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send: {topic: orders, count: 27, every: 100ms, key: "customer-{n % 12}"}
    on.restart: resend
  app:
    producer: {acks: 0}
    send: {topic: payments, count: 15, every: 1000ms, start: 1000ms, size: 2KiB}
    on.restart: again
  billing:
    profile: java-3.0
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.max.wait.ms: 50, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: 4, effect: charge, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.protocol: consumer, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, fails: [{record: shop/7, until: 2s}], on.error: skip, commit: after}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 39ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 1175ms, do: {cut: [broker-1, broker-2]}, for: 10433ms}
  - {at: 1446ms, do: {power-loss: broker-1}, for: 10431ms}
  - {at: 1133ms, do: {send: {client: web, topic: orders, count: 19}}}
  - {at: 1058ms, do: {pause: [controller(), standby(1)]}, for: 5050ms}
expect: {}
