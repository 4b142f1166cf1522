scenario: hanging-transaction-holds-an-offset
title: A hanging transaction keeps a group from fetching its offsets
seed: 10003830
cluster:
  brokers: 1
  config: {transaction.state.log.num.partitions: 1}
  topics: {orders: {}, results: {}}
clients:
  shop:
    send: {topic: orders, count: 26, every: 100ms, size: 100B}
  pipeline:
    instances: 2
    producer: {transactional.id: pipeline-tx}
    consumer: {auto.offset.reset: earliest, group.id: pipeline, session.timeout.ms: 6s}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger}
    subscribe: results
faults:
  - {when: {txn.offset.stored: {}}, do: {power-loss: {node: broker-1}}}
expect: {guarantee: none}
