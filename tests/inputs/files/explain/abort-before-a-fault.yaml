scenario: abort-before-a-fault
title: A duplicate by an abort precedes a power loss
seed: 26158129
cluster:
  brokers: 4
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, replica.fetch.max.bytes: 200, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {retries: 2}
    send: {topic: orders, count: 52, every: 200ms, start: 200ms, key: "{n}"}
    on.restart: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 20ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: never}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 48ms, effect: mail, abort: 2}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 6651ms, do: {crash: "coordinator(group billing)"}, for: 47013ms}
  - {at: 2886ms, do: {power-loss: {node: "leader(orders/1)"}}, for: 10ms}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: response}}, do: {delay: 2s}}
expect: {}
