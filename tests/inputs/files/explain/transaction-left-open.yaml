scenario: transaction-left-open
title: Transaction left open
seed: 22479539
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.partition.verification.enable: false}
  disk: memory
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    profile: java-3.0
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 6000}
    send: {topic: payments, count: 41, every: 200ms, partition: 0, transaction: {records: 50, abort: 1}}
  web:
    profile: librdkafka-2.0
    producer: {compression.type: gzip, transactional.id: web-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 4, every: 100ms, key: "customer-{n % 12}", partition: 0, transaction: {records: 10, abort: 1}}
    on.failure: resend
  app:
    producer: {acks: all, transactional.id: app-tx}
    send: {topic: payments, count: 57, every: 1ms, transaction: {records: 10, abort: 5, end: never}}
    on.failure: stop
  billing:
    instances: 3
    consumer: {group.id: billing, fetch.max.wait.ms: 50, partition.assignment.strategy: cooperative-sticky, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 100ms, commit: never}
faults:
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}}, do: {lose: {notice: silence}}}
  - {when: {marker.appended: {role: leader}}, do: {pause: broker-1}, for: 1665ms}
expect: {}
