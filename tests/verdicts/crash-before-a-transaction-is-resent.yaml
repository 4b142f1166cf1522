scenario: crash-before-a-transaction-is-resent
title: A crash between the abort and the resend does not lose the start of the transaction
cluster:
  topics: {ledger: {replication.factor: 3}}
clients:
  bank:
    producer: {transactional.id: bank-tx}
    send: {topic: ledger, count: 2, start: 2s, every: 1s}
    on.failure: resend
    on.restart: resend
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
faults:
  - {when: {message.sent: {api: Produce, kind: request, from: bank}}, do: {answer: INVALID_RECORD}}
  - {after: {txn.ended: {node: bank}, by: 50ms}, do: {crash: bank}, for: 1s}
expect: {polled: 2}
