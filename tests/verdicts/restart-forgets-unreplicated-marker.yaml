scenario: restart-forgets-unreplicated-marker
title: A restarted leader does not wait for a marker that is not replicated
seed: 9574517
cluster:
  brokers: 3
  features: {transaction.version: 1}
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, transaction.state.log.num.partitions: 3, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  disk: memory
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[2, 3], [3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 20, every: 500ms, start: 1000ms, key: "customer-{n % 12}", size: 2KiB, transaction: {records: 1, abort: 5}}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    assign: [orders/0]
    process: {effect: charge, commit: never}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {marker.appended: {role: leader}}, do: {power-loss: shop}, for: 12383ms}
  - {when: {marker.appended: {role: leader}}, do: {crash: "coordinator(transaction shop-tx)"}, for: 9243ms}
  - {at: 5401ms, do: {crash: billing}}
  - {at: 20720ms, do: {start: billing}}
  - {at: 7141ms, do: {shutdown: [controller(), standby(1)]}, for: 9186ms}
expect: {guarantee: none}
