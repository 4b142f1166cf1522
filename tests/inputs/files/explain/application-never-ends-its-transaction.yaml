scenario: application-never-ends-its-transaction
title: Application never ends its transaction
seed: 27879300
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  disk: nvme
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {replication.factor: 3, replicas: [[3, 1, 2]]}
    mails: {replication.factor: 3, replicas: [[3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 2000}
    send: {topic: mails, count: 5, every: 200ms, key: "customer-{n % 12}", size: 100B, transaction: {records: 50, end: never}}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: mails
    process: {takes: 500ms, commit: after}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.protocol: consumer, isolation.level: read_committed}
    assign: [mails/0]
    process: {takes: 5ms}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: mails
    process: {emit: results, commit: auto, takes: 24ms, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {record.processed: {}}, do: {crash: billing}, for: 12986ms}
  - {at: 18743ms, do: {crash: broker-1}, for: 200ms}
expect: {}
