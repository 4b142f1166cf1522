scenario: inputs-race-upstream
title: Inputs race upstream
seed: 46137592
cluster:
  brokers: 4
  features: {transaction.version: 1}
  config: {offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    instances: 2
    producer: {acks: 0}
    send:
      - {topic: orders, count: 159, every: 20ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 27, every: 100ms, key: "{n}", size: 2KiB}
  web:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 165, every: 1ms, start: 200ms, key: "customer-{n % 12}", size: 100B}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: 3}, takes: 2ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {lose: {notice: silence}}}
expect: {}
