scenario: txn-fencing
title:
  en: "Two producers with one transactional.id"
  zh: 两个生产者，一个 transactional.id
summary:
  en: >-
    What happens when a replacement starts while the old instance is still running? The new producer initializes the
    same transactional.id, which aborts the open transaction and raises the epoch. The old producer is fenced: its
    commit fails, and it has to stop.
  zh: 旧实例还在运行时，替代它的新实例启动了，会怎样？新生产者初始化同一个 transactional.id，未结束的事务被中止，epoch 提高。旧生产者被屏蔽：它的提交失败，只能停止。
group: transactions
teaches: [producer-fencing, transaction]
source: "KIP-98"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 1, replicas: [[1, 2, 3]]}
clients:
  old:
    producer: {transactional.id: bank-tx}
    send: {topic: ledger, count: 2, start: 2s, every: 8s, value: "old {n}"}
  new:
    start: 5s
    producer: {transactional.id: bank-tx}
    send: {topic: ledger, count: 2, value: "new {n}"}
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
expect: {polled: 2, aborted-read: 0, torn-txn: 0, hung-txn: 0, failed: 2, reaches: [txn.failed]}
