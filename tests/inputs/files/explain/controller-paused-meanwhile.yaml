scenario: controller-paused-meanwhile
title: Controller paused meanwhile
seed: 44952690
cluster:
  brokers: 3
  controllers: 3
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  disk: none
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 5000, transactional.id: shop-tx}
    send: {topic: orders, count: 157, every: 100ms, key: "customer-{n % 12}", value: "order {n}", transaction: {records: 3}}
  web:
    producer: {transactional.id: web-tx, request.timeout.ms: 1500}
    send:
      - {topic: orders, count: 24, every: 1000ms, start: 1000ms, key: "customer-{n % 12}", transaction: {records: 3}}
      - {topic: orders, count: 148, every: 1ms, transaction: {records: 1}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: after}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 3000}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.opened: {role: leader}}, do: {crash: "coordinator(transaction pipeline-tx-1)"}, for: 1739ms}
  - {when: {txn.opened: {role: leader}}, do: {shutdown: shop}, for: 200ms}
  - {at: 474ms, do: {pause: controller()}, for: 3923ms}
expect: {}
