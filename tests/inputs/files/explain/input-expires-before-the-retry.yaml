scenario: input-expires-before-the-retry
title: Input expires before the retry
seed: 28485021
cluster:
  brokers: 4
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  topics:
    orders: {replication.factor: 3, replicas: [[4, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, retry.backoff.ms: 10}
    send:
      - {topic: orders, count: 9, every: 500ms, start: 5000ms, size: 2KiB}
      - {topic: orders, count: 16, every: 1000ms, size: 2KiB}
  web:
    send: {topic: orders, count: 56, every: 10ms, key: "customer-{n % 12}"}
  app:
    producer: {acks: 1, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 4, rate: 500/s, start: 200ms, key: "{n}", size: 2KiB}
    database: {orders: {write: outbox, relay.every: 1s}}
    on.failure: stop
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: cooperative-sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: stored}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 32ms, abort: 3}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 7621ms, do: {one.of: [{crash: "leader(orders/0)"}, {pause: pipeline}]}}
  - {when: {txn.ending: {}}, do: {power-loss: pipeline}, for: 5489ms}
  - {at: 7427ms, do: {pause: controller-1}, until: {broker.fenced: {}}}
  - {at: 7109ms, do: {reassign: {partition: orders/0, replicas: [1, 4, 3, 2], throttle: 20KB/s}}}
  - {when: {reassignment.started: {}}, do: {reassign: {partition: orders/0, cancel: true}}}
expect: {}
