scenario: lost-request-outlasts-a-pause
title: Lost request outlasts a pause
seed: 38070271
cluster:
  brokers: 1
  features: {transaction.version: 1}
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.partition.verification.enable: false}
  disk: nvme
  topics:
    orders: {replicas: [[1]]}
clients:
  shop:
    producer: {acks: 1, compression.type: snappy}
    send: {topic: orders, count: 57, rate: 500/s, start: 5000ms, partition: 0, size: 100B}
  web:
    producer: {acks: all, max.in.flight.requests.per.connection: 1, transactional.id: web-tx}
    send:
      - {topic: orders, count: 47, every: 1000ms, start: 5000ms, size: 2KiB, wait: true, transaction: {records: 50}}
      - {topic: orders, count: 20, every: 10ms, key: "customer-{n % 12}", size: 2KiB, transaction: {records: 5}}
    on.failure: alarm
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, async: true}}
faults:
  - {at: 5063ms, do: {pause: broker-1}, for: 16453ms}
  - {when: {message.sent: {api: Produce, kind: request}, nth: 2}, do: {lose: {notice: silence}}}
expect: {}
