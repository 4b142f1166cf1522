scenario: reset-to-the-same-offset
title: An offset reset changes nothing
seed: 21988340
cluster:
  brokers: 5
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.partition.verification.enable: false}
  disk: nvme
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2], [1, 2, 3], [2, 3, 4]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: java-3.0
    producer: {acks: 1}
    send: {topic: orders, count: 2, every: 10ms, key: "customer-{n % 12}", partition: 0, value: "order {n}"}
    on.failure: stop
  billing:
    consumer: {auto.offset.reset: earliest, metadata.max.age.ms: 2000}
    assign: [payments/0, payments/1, payments/2]
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms, sink: {sqlite: payments, inbox: check-first}, fails: [{record: shop/2, until: 13s}], on.error: park-key}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, isolation.level: read_committed}
    subscribe: orders
    process: {threads: {count: 4, by: key}, commit: {when: before, every: record}}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 5000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 40ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 6419ms, do: {scale: {client: mailer, instances: 0}}}
  - {at: 8419ms, do: {reset-offsets: {group: mailer, topic: orders, to: latest}}}
  - {at: 9419ms, do: {scale: {client: mailer, instances: 1}}}
  - {when: {txn.offset.stored: {}}, do: {isolate: pipeline}, for: 46047ms}
expect: {}
