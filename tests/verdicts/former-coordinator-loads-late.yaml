scenario: former-coordinator-loads-late
title: A paused broker loads the transaction state after its successor has
seed: 9558317
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2}
  disk: hdd
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {min.insync.replicas: 2}}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: java-3.0
    producer: {buffer.memory: 32KiB}
    send:
      - {topic: orders, count: 116, every: 50ms, start: 200ms, partition: 2, size: 2KiB}
      - {topic: orders, count: 45, every: 1ms, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {sink: {sqlite: payments, inbox: check-first}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {takes: 5ms, effect: charge, commit: after}
  stats:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0, orders/1, orders/2]
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 47}, do: lose}
  - {at: 5180ms, do: {pause: broker-1}, for: 21763ms}
  - {when: {txn.changed: {state: Ongoing}}, do: {isolate: "coordinator(transaction pipeline-tx)"}, for: 75000ms}
expect: {guarantee: none}
