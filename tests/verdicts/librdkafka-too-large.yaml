scenario: librdkafka-too-large
title: A rejected record leaves a gap in librdkafka's sequence, so the next transaction fails too
cluster:
  topics: {ledger: {config: {max.message.bytes: 2000}}}
clients:
  bank:
    profile: librdkafka-2.0
    producer: {transactional.id: bank-tx}
    transactions:
      - send: [{start: 3s, value: a}, {start: 4s, size: 5000B}]
      - {at: 5s, send: {value: c}}
  reader:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [ledger/0]
expect: {guarantee: none, polled: 0}
