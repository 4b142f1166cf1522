scenario: txn-zombie-generation
title:
  en: "A zombie with its own transactional.id"
  zh: 拥有自己 transactional.id 的僵尸
summary:
  en: >-
    Is fencing by transactional.id enough? Two members of a group have different IDs. One pauses with an open
    transaction, and the other takes over its partition and processes the same orders. Before KIP-447, the first one
    could wake up and commit too. Now its offsets carry a stale generation, and are rejected.
  zh: 只靠 transactional.id 屏蔽够吗？组里的两个成员使用不同的 ID。其中一个在事务进行中暂停，另一个接手分区并处理了同样的订单。KIP-447 之前，前者醒来后也能提交；现在它的偏移量带着过期的 generation，会被拒绝。
group: transactions
teaches: [producer-fencing, exactly-once]
source: "KIP-447"
cluster:
  brokers: 3
  without: [KIP-447]
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 1, replicas: [[1, 2, 3]]}
    invoices: {partitions: 1, replicas: [[2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 3, start: 8s, value: "order {n}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000}
    producer: {transactional.id: billing-tx}
    subscribe: orders
    process: {takes: 100ms, emit: invoices, commit: in-transaction}
  books:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [invoices/0]
faults:
  - {when: {record.appended: {partition: invoices/0}}, do: {pause: "owner(orders/0, billing)"}, for: 15s}
expect: {dup-log: 3, eos-loop: 3}
variants:
  - name: kip-447
    title: {en: With KIP-447, zh: 有了 KIP-447}
    set: {cluster.without: []}
    expect: {dup-log: 0, guarantee: exactly-once, reaches: [txn.failed]}
