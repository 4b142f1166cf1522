scenario: commit-waits-for-a-crashed-coordinator
title: Commit waits for a crashed coordinator
seed: 21968059
cluster:
  brokers: 4
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2, transaction.state.log.segment.bytes: 2KiB}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 1], [4, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 6000}
    send: {topic: orders, count: 17, every: 500ms, partition: 3, size: 100B, wait: true, transaction: {records: 1}}
faults:
  - {when: {txn.ending: {}, nth: 4}, do: {crash: broker-1}, for: 75000ms}
  - {at: 6486ms, do: {send: {client: shop, topic: orders, count: 6}}}
  - {at: 5148ms, do: {one-way: {from: broker-1, to: shop}}, for: 12800ms}
expect: {}
