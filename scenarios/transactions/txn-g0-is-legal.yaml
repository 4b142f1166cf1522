scenario: txn-g0-is-legal
title:
  en: "Atomic, but not isolated"
  zh: 原子，但不隔离
summary:
  en: >-
    Do two transactions take effect one after the other? Both write to the same two partitions, in opposite orders,
    and both commit. One partition ends with the first writer, and the other with the second. A database would
    forbid this write cycle (G0), but Kafka allows it.
  zh: 两个事务是一个接一个生效的吗？它们以相反的顺序写入同样的两个分区，并且都提交了。一个分区里最后写入的是前者，另一个里是后者。数据库会禁止这种写循环（G0），Kafka 却允许。
group: transactions
teaches: [transaction]
source: "Jepsen, Redpanda 21.10.1; Adya, Weak Consistency (1999)"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  east:
    producer: {transactional.id: east-tx}
    transactions:
      - send: [{partition: 0, key: a, value: east, start: 2s}, {partition: 1, key: b, value: east, start: 5s}]
  west:
    producer: {transactional.id: west-tx}
    transactions:
      - send: [{partition: 1, key: b, value: west, start: 3s}, {partition: 0, key: a, value: west, start: 4s}]
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0, ledger/1]
expect: {write-cycle: 1, torn-txn: 0, polled: 4}
