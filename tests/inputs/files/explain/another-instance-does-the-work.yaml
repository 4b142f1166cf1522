scenario: another-instance-does-the-work
title: Another instance does the work
seed: 29516684
cluster:
  brokers: 3
  version: "4.2"
  controllers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2}
  disk: nvme
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    instances: 3
    producer: {acks: 1, compression.type: snappy}
    send: {topic: orders, count: 28, every: 500ms, key: all, value: "order {n}"}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer, isolation.level: read_committed}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.interval.ms: 5000}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 4000, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.begun: {}}, do: {pause: pipeline-1}, for: 33144ms}
  - {at: 3126ms, do: {cut: [broker-2, broker-3]}, for: 10989ms}
  - {at: 3456ms, do: {shutdown: broker-2}, for: 16030ms}
  - {when: {message.sent: {api: TxnOffsetCommit, kind: request}}, do: {delay: 2s}}
  - {at: 12955ms, do: {cut: [controller(), standby(1)]}, for: 13648ms}
  - {at: 12955ms, do: {cut: [controller(), standby(2)]}, for: 13648ms}
  - {at: 12965ms, do: {create-topic: {topic: in-flight}}}
expect: {}
