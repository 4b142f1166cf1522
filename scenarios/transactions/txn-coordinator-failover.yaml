scenario: txn-coordinator-failover
title:
  en: "The coordinator crashes after it has decided"
  zh: 协调者做出决定后宕机
summary:
  en: >-
    Is a commit lost if the coordinator crashes before it writes the markers? The decision is already replicated in
    __transaction_state. The next leader of that partition loads it and writes the markers. Until then,
    read_committed consumers wait.
  zh: 协调者还没写标记就宕机，提交会丢吗？这个决定已经复制到 __transaction_state 里。该分区的下一任 Leader 加载它并写入标记；在此之前，read_committed 消费者只能等待。
group: transactions
teaches: [transaction, transaction-marker, last-stable-offset]
source: "KIP-98"
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics:
    ledger: {partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  bank:
    producer: {transactional.id: bank-tx}
    send: {topic: ledger, count: 12, start: 2s, every: 500ms, key: "account-{n}", transaction: {records: 4}}
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0, ledger/1]
faults:
  - when: {message.sent: {api: EndTxn, kind: response}, nth: 2}
    do: {crash: "coordinator(transaction bank-tx)"}
    for: 20s
expect: {polled: 12, guarantee: exactly-once, hung-txn: 0}
