scenario: transaction-opened-during-the-audit
title: A delayed request opens a transaction after the run has ended
seed: 10212631
cluster:
  brokers: 2
  features: {transaction.version: 1}
  config: {replica.fetch.max.bytes: 200, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 1]]}
    results: {partitions: 2, replication.factor: 2}
clients:
  shop:
    producer: {transactional.id: shop-tx, request.timeout.ms: 1500}
    send:
      - {topic: orders, count: 160, every: 20ms, start: 200ms, key: "{n}", partition: 1, size: 2KiB, transaction: {abort: 1}}
      - {topic: orders, count: 28, every: 1ms, key: all, transaction: {records: 50}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, threads: 4, effect: charge, commit: after}
  stats:
    consumer: {group.id: stats, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, every: record}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 54ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: request}}, do: {delay: 35s}}
  - {when: {message.sent: {api: OffsetCommit, kind: response}}, do: lose}
  - {when: {record.processed: {}, nth: 6}, do: {pause: stats}, for: 6128ms}
expect: {aborted-read: 160}
