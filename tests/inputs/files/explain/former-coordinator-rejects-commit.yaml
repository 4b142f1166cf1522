scenario: former-coordinator-rejects-commit
title: Former coordinator rejects commit
seed: 39293701
cluster:
  brokers: 3
  config: {log.index.interval.bytes: 100, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.state.log.min.isr: 1}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 3]]}
    mails: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, transactional.id: shop-tx}
    send: {topic: orders, count: 85, every: 50ms, key: "customer-{n % 12}", transaction: {records: 5, end: never}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.max.wait.ms: 50, group.protocol: consumer, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: [orders, payments]
    process: {takes: 1ms, effect: charge}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: after, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.ending: {}}, do: {isolate: "coordinator(transaction pipeline-tx-1)"}, for: 13660ms}
  - {when: {message.sent: {api: TxnOffsetCommit, kind: request}}, do: {delay: 2s}}
  - {at: 1235ms, do: {scale: {client: pipeline, instances: 1}}}
expect: {}
