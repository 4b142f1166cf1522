scenario: expire-a-transaction
title: An open transaction is aborted long before its timeout
cluster: {brokers: 3, topics: {ledger: {replication.factor: 3}}}
clients:
  bank:
    producer: {transactional.id: bank-tx}
    transactions: [{at: 2s, send: [{value: debit}, {value: credit, start: 5s}]}]
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
faults:
  - {at: 4s, do: {expire: {transaction: bank-tx}}}
expect: {guarantee: none, polled: 0, aborted-read: 0, torn-txn: 0, hung-txn: 0}
