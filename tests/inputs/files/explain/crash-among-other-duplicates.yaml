scenario: crash-among-other-duplicates
title: Crash among other duplicates
seed: 30874162
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transaction.state.log.segment.bytes: 2KiB}
  disk: nvme
  network: {latency: "2ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, retries: 2}
    send: {topic: payments, count: 160, every: 20ms, start: 200ms, key: "customer-{n % 12}", size: 2KiB}
    database: {payments: {write: database-first}}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.protocol: consumer}
    producer: {transactional.id: pipeline-tx}
    subscribe: payments
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.begun: {}}, do: {crash: pipeline-1}, for: 8736ms}
  - {when: {message.sent: {api: ListOffsets, kind: request}}, do: {lose: {notice: silence}}}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {lose: {notice: silence}}}
expect: {}
