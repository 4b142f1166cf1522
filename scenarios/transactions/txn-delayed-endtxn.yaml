scenario: txn-delayed-endtxn
title:
  en: "A commit decides another transaction"
  zh: 一次提交决定了另一个事务
summary:
  en: >-
    Can a transaction be half committed? A commit request is delayed, and its retry succeeds. The original arrives
    in the middle of the next transaction and commits the records so far. The application then aborts the rest. With
    transaction version 2, each transaction has its own epoch, so the late request changes nothing.
  zh: 事务会只提交一半吗？一个提交请求被延迟，重试成功了。原来的请求在下一个事务进行到一半时才到达，提交了已写入的消息；应用随后中止了其余部分。在事务版本 2 中每个事务有自己的 epoch，迟到的请求不起作用。
group: transactions
teaches: [transaction, transaction-marker]
source: "KAFKA-17754; Jepsen, Bufstream 0.1.0; KIP-890"
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  bank:
    producer: {transactional.id: bank-tx, request.timeout.ms: 1000}
    transactions:
      - {at: 2s, send: {partition: 0, value: deposit}}
      - at: 5s
        send: [{partition: 0, value: debit}, {partition: 1, value: credit, start: 9s}]
        end: abort
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0, ledger/1]
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {delay: {by: 5s}}}
expect: {torn-txn: 1, aborted-read: 1}
variants:
  - name: version-2
    title: {en: With transaction version 2, zh: 使用事务版本 2}
    set: {'cluster.features."transaction.version"': 2}
    expect: {torn-txn: 0, aborted-read: 0, polled: 1}
