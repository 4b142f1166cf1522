scenario: aborts-after-a-rebalance
title: Aborts after a rebalance
seed: 24587589
cluster:
  brokers: 3
  version: "4.2"
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {replication.factor: 2, replicas: [[3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 125, every: 100ms, key: "customer-{n % 12}", wait: true}
    on.restart: next
  web:
    profile: librdkafka-1.8
    instances: 3
    producer: {acks: 0, linger.ms: 0}
    send: {topic: orders, count: 20, every: 10ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, metadata.max.age.ms: 2000, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: TxnOffsetCommit, kind: response}}, do: {lose: {notice: silence}}}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: response}}, do: {delay: 31s}}
  - {at: 10959ms, do: {clock.skew: {node: broker-2, by: -66s}}, for: 5689ms}
expect: {}
