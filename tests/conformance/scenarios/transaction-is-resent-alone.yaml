scenario: transaction-is-resent-alone
title: A transaction that is sent again does not absorb the next one, which aborts
cluster:
  topics: {ledger: {replication.factor: 3}}
clients:
  bank:
    producer: {transactional.id: bank-tx}
    send: {topic: ledger, count: 4, start: 2s, transaction: {records: 2, abort: [2]}}
    on.failure: resend
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
faults:
  - {when: {message.sent: {api: Produce, kind: request, from: bank}}, do: {answer: INVALID_RECORD}}
expect: {polled: 2}
