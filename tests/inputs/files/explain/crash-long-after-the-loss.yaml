scenario: crash-long-after-the-loss
title: Crash long after the loss
seed: 39078665
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}
  disk: nvme
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {acks: 0, compression.type: snappy}
    send: {topic: orders, count: 47, every: 200ms, key: "customer-{n % 12}", partition: 0, value: "order {n}"}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 500ms, effect: charge}
faults:
  - {at: 3891ms, do: {cut: [broker-3, broker-1]}, for: 57015ms}
  - {at: 3891ms, do: {cut: [broker-3, broker-2]}, for: 55251ms}
  - {at: 49191ms, do: {crash: broker-3}, for: 1702ms}
  - {at: 2975ms, do: {elect: {partition: orders/0, leader: broker-2, unclean: true}}}
  - {at: 5078ms, do: {elect: {partition: orders/0}}}
expect: {}
