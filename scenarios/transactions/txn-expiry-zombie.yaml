scenario: txn-expiry-zombie
title:
  en: "The coordinator aborts, and the producer continues"
  zh: 协调者中止了，生产者还在继续
summary:
  en: >-
    What if a producer pauses for longer than transaction.timeout.ms? The coordinator aborts its transaction. Before
    KAFKA-6119, the producer kept a valid epoch: its next record opened a new transaction, and its commit succeeded
    with half of the transfer. Now the timeout raises the epoch, which fences it.
  zh: 生产者暂停的时间超过 transaction.timeout.ms 会怎样？协调者中止它的事务。KAFKA-6119 之前，它的 epoch 仍然有效：下一条消息开启了新事务，提交成功，转账却只剩一半。现在超时会提高 epoch，把它屏蔽。
group: transactions
teaches: [producer-fencing, transaction]
source: "KAFKA-6119"
cluster:
  brokers: 3
  features: {transaction.version: 1}
  without: [KAFKA-6119]
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  bank:
    producer: {transactional.id: bank-tx, transaction.timeout.ms: 5000}
    transactions:
      - send: [{partition: 0, value: debit, start: 2s}, {partition: 1, value: credit, start: 4s}]
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0, ledger/1]
faults:
  - {at: 3s, do: {pause: bank}, for: 20s}
expect: {polled: 1, torn-txn: 1, lost-acked: 1}
variants:
  - name: fixed
    title: {en: The timeout raises the epoch, zh: 超时会提高 epoch}
    set: {cluster.without: []}
    expect: {polled: 0, torn-txn: 0, lost-acked: 0, failed: 2, reaches: [txn.failed]}
