scenario: txn-marker-retry-livelock
title:
  en: "A retried marker is rejected"
  zh: 重试的标记被拒绝
summary:
  en: >-
    Can a stricter rule for markers block a transaction forever? The response to a marker is lost, so the
    coordinator retries it. The first version of KIP-1228 rejected that retry, because the first attempt had already
    raised the epoch. The records were visible, but the transaction never completed, and its producer could not
    start another.
  zh: 更严格的标记规则会让事务永远卡住吗？标记的响应丢失，协调者于是重试。KIP-1228 的最初实现会拒绝这次重试，因为第一次已经提高了 epoch。消息已经可见，事务却始终无法完成，生产者也无法开始下一个事务。
group: transactions
teaches: [transaction-marker, transaction]
source: "KAFKA-19999; KIP-1228"
cluster:
  brokers: 3
  version: "4.2"
  without: [KAFKA-19999]
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 1, replicas: [[1, 2, 3]]}
duration: 1min
clients:
  bank:
    producer: {transactional.id: bank-tx}
    send: {topic: ledger, start: 2s, value: deposit}
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: response}}, do: lose}
expect: {hung-txn: 1, polled: 1}
variants:
  - name: fixed
    title: {en: The retry is accepted, zh: 重试被接受}
    set: {cluster.without: []}
    expect: {hung-txn: 0, polled: 1}
