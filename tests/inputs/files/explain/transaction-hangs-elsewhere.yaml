scenario: transaction-hangs-elsewhere
title: Transaction hangs elsewhere
seed: 30189509
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta, transaction.state.log.num.partitions: 3, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]], config: {min.insync.replicas: 2}}
    results: {partitions: 2, replication.factor: 1}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {linger.ms: 50}
    send: {topic: orders, count: 105, every: 100ms, key: "customer-{n % 12}", value: "order {n}"}
  web:
    profile: librdkafka-1.8
    producer: {compression.type: zstd, transactional.id: web-tx, transaction.timeout.ms: 2000}
    send: {topic: orders, count: 36, every: 1000ms, start: 5000ms, key: "{n}", size: 2KiB, transaction: {records: 3}}
  billing:
    profile: librdkafka-1.8
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments, inbox: insert-first}, commit: with-output}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.opened: {role: leader}}, do: {power-loss: "coordinator(transaction pipeline-tx)"}, for: 4401ms}
  - {at: 2409ms, do: {one-way: {from: broker-1, to: controller-1}}, for: 2781ms}
  - {when: {message.sent: {api: AddPartitionsToTxn, kind: response}}, do: lose}
expect: {}
