# lost-acked 1, torn-txn 1, at-least-once violated; lost-acked 1; torn-txn 1
scenario: another-producer-loses-a-marker-later
title: Another producer loses a marker later
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2}
  topics: {orders: {replicas: [[1, 2, 3]]}, clicks: {partitions: 3, replication.factor: 3}}
clients:
  shop:
    producer: {transactional.id: shop-tx, linger.ms: 0}
    send: {topic: orders, count: 4, every: 100ms, start: 1s, transaction: {records: 2}}
  web:
    producer: {transactional.id: web-tx}
    send: {topic: clicks, count: 9, key: "{n}", start: 20s, transaction: {records: 9}}
expect: {}
faults:
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 4}, do: {answer: DUPLICATE_SEQUENCE_NUMBER}}
  - {at: 19s, do: {lose: {api: WriteTxnMarkers, kind: response}}, for: 3s}
