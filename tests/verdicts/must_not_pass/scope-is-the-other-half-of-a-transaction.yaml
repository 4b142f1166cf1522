# torn-txn 1, at-least-once violated; lost-acked {orders: 1}; torn-txn {out: 1}
scenario: scope-is-the-other-half-of-a-transaction
title: Scope is the other half of a transaction
cluster:
  features: {transaction.version: 1}
  config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
  topics: {orders: {}, out: {}}
clients:
  bank: {producer: {transactional.id: tx, request.timeout.ms: 1000}, transactions: [{at: 2s, send: {topic: orders, value: d}, end: abort}, {at: 5s, send: [{topic: orders, value: debit}, {topic: out, value: credit, start: 9s}]}]}
faults: [{when: {message.sent: {api: EndTxn, kind: request}}, do: {delay: {by: 5s}}}]
expect: {torn-txn: {out: 0}}
