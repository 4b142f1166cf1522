scenario: kip-447
title: A zombie processor commits its transaction
source: "KIP-447"
cluster:
  brokers: 3
  version: "4.2"
  without: [KIP-447]
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    payments: {partitions: 2, replication.factor: 3}
    receipts: {partitions: 1, replication.factor: 3}
clients:
  till:
    on.restart: resend
    send: {topic: payments, count: 24, start: 5s, every: 300ms, key: "card-{n % 4}"}
  printer:
    instances: 2
    consumer: {group.id: printer, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: printer-tx}
    subscribe: payments
    process: {takes: 5ms, emit: receipts, commit: in-transaction}
expect: {guarantee: none, eos-loop: 0}
variants:
  - name: fixed
    set: {cluster.without: []}
