scenario: reset-rejected-never-commits
title: Reset rejected never commits
seed: 23712434
cluster:
  brokers: 3
  config: {auto.create.topics.enable: false, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3, transaction.state.log.min.isr: 1}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {max.in.flight.requests.per.connection: 1, transactional.id: shop-tx}
    send: {topic: orders, count: 10, every: 50ms, start: 5000ms, key: "customer-{n % 12}", partition: 1, transaction: {records: 5}}
  web:
    producer: {transactional.id: web-tx}
    send: {topic: orders, count: 60, every: 1000ms, start: 5000ms, key: "{n}", transaction: {records: 3, abort: 9}}
  app:
    producer: {acks: 0}
    send: {topic: orders, count: 100, start: 200ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments}, commit: never}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.records: 5}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 35ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 2134ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 4134ms, do: {reset-offsets: {group: billing, topic: orders, to: earliest}}}
  - {at: 5134ms, do: {scale: {client: billing, instances: 1}}}
expect: {}
