scenario: coordinator-forgets-two-epochs
title: A producer waits behind a transaction that its coordinator finds open again
cluster:
  brokers: 1
  topics: {orders: {}}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send:
      topic: orders
      count: 21
      every: 50ms
      transaction: {records: 10}
faults:
  - {when: {txn.ending: {}}, do: {power-loss: {node: shop}}, for: 75s}
  - {when: {txn.begun: {}, nth: 3}, do: {power-loss: {node: broker-1}}}
expect: {guarantee: none}
