scenario: kip-890
title: A late Produce request can open a transaction that never ends
source: "KIP-890"
cluster:
  brokers: 3
  features: {transaction.version: 1}
  without: [KIP-890]
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {payments: {partitions: 2, replication.factor: 3}}
clients:
  till:
    producer: {transactional.id: till-tx}
    send: {topic: payments, count: 24, start: 1s, every: 300ms, key: "card-{n % 4}", transaction: {records: 4, abort: [2, 5]}}
  ledger:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [payments/0, payments/1]
expect: {guarantee: none, hung-txn: 0}
variants:
  - name: fixed
    set: {cluster.without: []}
