scenario: txn-late-marker
title:
  en: "A late marker decides the next transaction"
  zh: 迟到的标记决定了下一个事务
summary:
  en: >-
    Does transaction version 2 stop every late message? Not in Kafka 4.1: a marker has the epoch of the next
    transaction. If a marker request is delayed and retried, the original can commit records that the application
    later aborts. Since Kafka 4.2, a leader rejects a marker whose epoch is not higher than that of the open
    transaction.
  zh: 事务版本 2 能挡住所有迟到的请求吗？在 Kafka 4.1 里不能：标记带的正是下一个事务的 epoch。标记请求被延迟并重试后，原来的请求可能提交应用随后要中止的消息。从 Kafka 4.2 起，Leader 会拒绝 epoch 不高于当前事务的标记。
group: transactions
teaches: [transaction-marker, transaction]
source: "KIP-1228"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  bank:
    producer: {transactional.id: bank-tx, transaction.timeout.ms: 120000}
    transactions:
      - {at: 2s, send: [{partition: 0, value: deposit}, {partition: 1, value: deposit}]}
      - at: 40s
        send: [{partition: 0, value: debit}, {partition: 1, value: credit}, {partition: 0, value: fee, start: 55s}]
        end: abort
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0, ledger/1]
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: {by: 45s}}}
expect: {torn-txn: 1, aborted-read: 1}
variants:
  - name: kafka-4-2
    title: {en: Kafka 4.2, zh: Kafka 4.2}
    set: {cluster.version: "4.2"}
    expect: {torn-txn: 0, aborted-read: 0, polled: 2, reaches: [marker.rejected]}
