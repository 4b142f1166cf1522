# torn-txn 1, at-least-once violated; lost-acked {orders: 1}; torn-txn 1
scenario: half-a-transaction-on-no-disk
title: Half a transaction on no disk
cluster:
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {replicas: [[1]]}, out: {}}
clients:
  bank: {producer: {transactional.id: tx}, transactions: [{at: 2s, send: [{topic: orders, value: debit}, {topic: out, value: credit}]}]}
faults: [{at: 9s, do: {crash: 1}, for: ever}, {at: 10s, do: {wipe: 1}}]
expect: {torn-txn: 0, txn-lost: 0}
