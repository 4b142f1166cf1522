scenario: isolated-transaction-coordinator
title: An open transaction holds back a consumer
seed: 26846827
cluster:
  brokers: 3
  version: "4.2"
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 100, every: 50ms, partition: 0, size: 2KiB, transaction: {records: 50, abort: 1}}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
faults:
  - {when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 12}, do: {pause: broker-2}, for: 1489ms}
  - {when: {txn.changed: {state: PrepareCommit}}, do: {isolate: "coordinator(transaction shop-tx)"}, for: 75000ms}
expect: {}
