scenario: poll-after-leaving
title: Poll after leaving
seed: 38108361
cluster:
  brokers: 2
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta, transaction.state.log.num.partitions: 1, transaction.state.log.min.isr: 1}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
    payments: {partitions: 2, replication.factor: 2}
    results: {partitions: 2, replication.factor: 2}
clients:
  shop:
    producer: {acks: 1, max.block.ms: 2000}
    send:
      - {topic: orders, count: 153, every: 50ms, start: 200ms, key: "{n}"}
      - {topic: orders, count: 56, every: 50ms}
    database: {orders: {write: outbox}}
  web:
    producer: {acks: all, transactional.id: web-tx}
    send: {topic: orders, count: 28, rate: 500/s, key: all, transaction: {records: 1}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 5ms, commit: {when: before, every: record}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.interval.ms: 5000, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: stored, rescan: true}}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 2894ms, do: {cut: [broker-1, broker-2]}, for: 47528ms}
  - {at: 48194ms, do: {crash: broker-1}, for: 10019ms}
  - {when: {message.sent: {api: ListOffsets, kind: response}}, do: lose}
  - {when: {message.sent: {api: AlterPartition, kind: response}}, do: {pause: mailer}, for: 1952ms}
expect: {}
