scenario: transaction-log-below-its-minimum
title: Transaction log below its minimum
seed: 30524367
cluster:
  brokers: 5
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, delivery.timeout.ms: 40s}
    send: {topic: orders, count: 160, every: 20ms, key: "customer-{n % 12}"}
    database: {orders: {write: outbox, relay.every: 20ms, rollback: [shop/9]}}
  billing:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false}
    subscribe: orders
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 5000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: 3}, takes: 7ms, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: EndTxn, kind: response}}, do: {delay: 35s}}
  - {every: "3s", to: 10574ms, do: {crash: "leader(orders/1)"}, until: {group.rebalanced: {}}}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: response}}, do: {delay: 31s}}
expect: {}
