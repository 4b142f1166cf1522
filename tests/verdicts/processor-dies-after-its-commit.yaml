scenario: processor-dies-after-its-commit
title: A processor loses power as it learns of its commit
# Its output and offsets are committed, although it never reports the record as processed.
seed: 8000237
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, auto.leader.rebalance.enable: false, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, linger.ms: 0}
    send: {topic: orders, count: 49, every: 1ms, start: 200ms, key: all, partition: 2, value: "order {n}"}
    database: {orders: {write: database-first, rollback: [shop/3]}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, threads: {count: 4, by: key}, effect: charge, commit: never}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 4000}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 206ms, do: {crash: broker-3}, for: ever}
  - {at: 26672ms, do: {start: broker-3}}
  - {when: {message.sent: {api: TxnOffsetCommit, kind: request}}, do: {delay: 35s}}
  - {when: {txn.ended: {}}, do: {power-loss: pipeline-1}, for: 2752ms}
expect: {}
