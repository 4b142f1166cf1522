scenario: poll-outlasts-the-transaction
title: Poll outlasts the transaction
seed: 27883575
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    instances: 3
    producer: {acks: 0}
    send: {topic: orders, count: 75, every: 100ms, start: 5000ms, key: "customer-{n % 12}"}
    on.failure: ignore
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, sink: {sqlite: payments, inbox: insert-first}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 5000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 38ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {partition.acquired: {}}, do: {cut: [broker-3, broker-2]}}
  - {when: {txn.ended: {}}, do: {power-loss: "coordinator(transaction pipeline-tx)"}, for: 14178ms}
expect: {}
