scenario: stop-before-the-record
title: Stop before the record
seed: 45853286
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 2, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 2, replicas: [[4, 1], [1, 2], [2, 3], [3, 4]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {max.in.flight.requests.per.connection: 1, transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: payments, count: 68, every: 200ms, start: 200ms, key: "customer-{n % 12}", size: 100B, transaction: {records: 10, abort: 4}}
    on.failure: stop
  web:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 44, every: 1ms, key: "{n}", size: 100B}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 100ms, sink: {sqlite: payments, inbox: check-first}, commit: before}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: payments
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 14ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.ended: {}, nth: 4}, do: {shutdown: shop}, for: 598ms}
  - {at: 8634ms, do: {reassign: {partition: payments/3, replicas: [3, 2], throttle: 1MB/s}}}
expect: {}
