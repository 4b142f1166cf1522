scenario: first-poll-comes-to-nothing
title: First poll comes to nothing
seed: 41938158
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2}
  topics:
    orders: {replicas: [[1]], config: {flush.messages: 1}}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: java-3.0
    producer: {buffer.memory: 32KiB}
    send: {topic: orders, count: 97, every: 100ms, start: 200ms, key: all, partition: 0, size: 100B}
    database: {orders: {write: outbox}}
    on.restart: next
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: before}
  mailer:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, commit: {when: after, async: true}}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 8000}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, effect: mail, abort: 2}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 500ms, do: {isolate: broker-1}, for: ever}
  - {at: 10193ms, do: {heal: all}}
  - {when: {message.sent: {api: TxnOffsetCommit, kind: request}}, do: {delay: 35s}}
  - {when: {message.delivered: {api: ListOffsets, kind: request}}, do: lose}
expect: {}
