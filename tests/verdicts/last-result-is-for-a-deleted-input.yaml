scenario: last-result-is-for-a-deleted-input
title: Last result is for a deleted input
seed: 10332360
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}, {id: 4, rack: a}]
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 4, replicas: [[1], [2], [3], [4]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 0, linger.ms: 0}
    send: {topic: orders, count: 132, every: 100ms, key: "customer-{n % 12}", value: "order {n}"}
  web:
    instances: 2
    producer: {compression.type: gzip, transactional.id: web-tx, transaction.timeout.ms: 2000}
    send:
      - {topic: orders, count: 14, every: 100ms, key: "{n}", transaction: {records: 5}}
      - {topic: orders, count: 44, rate: 500/s, start: 200ms, size: 100B, transaction: {records: 10}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, client.rack: a}
    assign: [orders/0, orders/1, orders/2, orders/3]
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: check-first}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, client.rack: a, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, effect: charge, fails: [{record: shop/2, until: 6s}], on.error: retry, commit: {when: after, async: true}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: sticky, client.rack: c, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments-2, inbox: insert-first}, commit: before}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 45ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.changed: {state: PrepareCommit}, nth: 6}, do: {power-loss: web-1}, for: 566ms}
  - {at: 3350ms, do: {delete-topic: orders}}
expect: {guarantee: none}
