scenario: txn-hanging
title:
  en: "A late record outlives its transaction"
  zh: 迟到的消息比它的事务活得更久
summary:
  en: >-
    Why do read_committed consumers stop forever on one partition? A Produce request is delayed, its retry fails,
    and the producer aborts. The record arrives after the abort marker, and opens a transaction that no coordinator
    will ever end. KIP-890 makes the leader verify the transaction first.
  zh: 为什么 read_committed 消费者永远停在某个分区上？一个 Produce 请求被延迟，生产者重试后中止了事务。那条消息在中止标记之后才到达，开启了一个没有任何协调者会结束的事务。KIP-890 让 Leader 先验证事务。
group: transactions
teaches: [last-stable-offset, transaction-marker]
source: "KIP-890; KIP-664"
cluster:
  brokers: 3
  features: {transaction.version: 1}
  without: [KIP-890]
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  bank:
    producer: {transactional.id: bank-tx, request.timeout.ms: 1000, delivery.timeout.ms: 3000}
    send: {topic: ledger, start: 2s, value: debit}
  fees:
    send: {topic: ledger, count: 3, start: 15s, value: "fee {n}"}
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
faults:
  - {when: {message.sent: {from: bank, api: Produce}}, do: {delay: {by: 10s}}}
  - {when: {message.sent: {from: bank, api: Produce}, nth: 2}, do: {answer: INVALID_RECORD}}
expect: {hung-txn: 1, unseen: 3, polled: 0, waiting: 4}
variants:
  - name: verification
    title: {en: The leader verifies the transaction, zh: Leader 验证事务}
    set: {cluster.without: []}
    expect: {hung-txn: 0, polled: 3, failed: 1}
  - name: version-2
    title: {en: With transaction version 2, zh: 使用事务版本 2}
    set: {cluster.without: [], 'cluster.features."transaction.version"': 2}
    expect: {hung-txn: 0, polled: 3, failed: 1}
