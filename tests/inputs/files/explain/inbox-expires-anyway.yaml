scenario: inbox-expires-anyway
title: A longer poll interval does not extend an inbox
seed: 23615401
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.index.interval.bytes: 100, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  disk: hdd
  topics:
    orders: {replication.factor: 3}
    payments: {replication.factor: 3, replicas: [[3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1}
    send:
      - {topic: payments, count: 32, every: 1000ms, start: 200ms, value: "order {n}"}
      - {topic: orders, count: 291, start: 1000ms, size: 2KiB}
    database: {orders: {write: database-first}}
  web:
    profile: librdkafka-2.0
    producer: {retry.backoff.ms: 10}
    send: {topic: payments, count: 59, start: 1000ms, value: "order {n}"}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: [payments, orders]
    process: {takes: 20ms, threads: {count: 4, by: key}, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    subscribe: payments
    process: {effect: charge}
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: latest, max.poll.records: 10, group.instance.id: desk, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 100ms, threads: {count: 4, by: key}, effect: charge, fails: [{record: web/4, until: 12s}], on.error: retry}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx}
    subscribe: payments
    process: {emit: results, commit: auto}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 14922ms, do: {set-config: {topic: payments, config: {min.insync.replicas: 2}}}}
expect: {}
