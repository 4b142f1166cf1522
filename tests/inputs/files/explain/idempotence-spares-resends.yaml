scenario: idempotence-spares-resends
title: Idempotence spares resends
seed: 21202923
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 116, every: 100ms, start: 200ms, key: all, partition: 1, value: "order {n}", wait: true}
    database: {orders: {write: outbox, relay.every: 1s}}
    on.failure: alarm
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, partition.assignment.strategy: cooperative-sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, threads: {count: 2, by: partition}, effect: charge}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 1414ms, do: {cut: [broker-2, broker-3]}, for: 55537ms}
  - {at: 46714ms, do: {isolate: broker-2}, for: 200ms}
  - {at: 6407ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 8407ms, do: {reset-offsets: {group: billing, topic: orders, to: earliest}}}
  - {at: 9407ms, do: {scale: {client: billing, instances: 3}}}
  - {when: {record.sent: {node: shop}}, do: {crash: shop}, for: 1480ms}
expect: {}
