scenario: timed-out-commit-is-stored
title: Timed out commit is stored
seed: 10708965
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.roll.jitter.ms: 900, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
clients:
  shop:
    producer: {linger.ms: 0, transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 52, every: 10ms, size: 100B, transaction: {records: 2, abort: 22}}
  web:
    producer: {batch.size: 200B, transactional.id: web-tx, transaction.timeout.ms: 7000}
    send: {topic: orders, count: 208, every: 1ms, value: "order {n}"}
  app:
    producer: {transactional.id: app-tx, request.timeout.ms: 1500}
    send:
      - {topic: orders, count: 149, rate: 500/s, start: 1000ms, key: all, size: 2KiB, transaction: {records: 2, abort: 20}}
      - {topic: orders, count: 28, every: 10ms, start: 5000ms, partition: 0, value: "order {n}", transaction: {records: 1}}
    on.restart: next
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, commit: before}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: latest, metadata.max.age.ms: 2000, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {sink: {sqlite: payments, inbox: insert-first}, commit: before}
faults:
  - {when: {record.polled: {}}, do: {crash: "leader(orders/0)"}, until: {hw.advanced: {}}}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {txn.ending: {}}, do: {shutdown: shop}, for: 11658ms}
  - {at: 388ms, do: {reassign: {partition: orders/0, replicas: [2, 1], throttle: 20KB/s}}}
expect: {guarantee: none}
