scenario: never-ended
title: A transaction that is never ended times out
seed: 29162258
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 145, every: 100ms, start: 1000ms, key: all, size: 100B, transaction: {end: never}}
  billing:
    consumer: {group.id: billing, partition.assignment.strategy: sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: {when: after, every: record}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, metadata.max.age.ms: 2000, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {takes: 1ms, effect: charge, commit: after}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.instance.id: desk}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction, abort: 1}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.ending: {}}, do: {pause: broker-3}, for: 8998ms}
  - {when: {txn.offset.stored: {}}, do: {shutdown: pipeline}, for: 3557ms}
expect: {}
