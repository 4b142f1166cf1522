scenario: transaction-waits-for-the-next-entry
title: A transaction does not commit before the entry that continues it has sent anything
cluster:
  topics: {ledger: {replication.factor: 3}}
clients:
  bank:
    producer: {transactional.id: bank-tx}
    send:
      - {topic: ledger, start: 2s, transaction: {end: next}}
      - {topic: ledger, start: 3s, transaction: {records: 2, end: abort}}
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
expect: {polled: 0}
