scenario: request-never-left
title: A producer with acks=0 crashes before its request leaves
seed: 23711341
cluster:
  brokers: 1
  config: {num.io.threads: 1, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
clients:
  shop:
    profile: java-3.0
    producer: {acks: 0}
    send: {topic: orders, count: 160, every: 50ms, start: 1000ms, key: "customer-{n % 12}", value: "order {n}"}
    on.failure: ignore
faults:
  - {when: {record.sent: {node: shop}, nth: 8}, do: {crash: shop}, for: 2771ms}
expect: {}
