scenario: first-batch-lost-with-its-leader-and-overtaken
title: Only a former leader has the first batch, and two later ones are written twice
seed: 5388
cluster:
  brokers: [{id: broker-1, rack: a}, {id: broker-2, rack: b}, {id: broker-3, rack: c}]
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 6, every: 1.04s, start: 4s, key: "customer-{n % 5}"}
faults:
  - {when: {message.sent: {from: shop, to: broker-2, api: ApiVersions, kind: request, quiet: false}}, do: {pause: broker-3}, for: 7.363s}
  - {when: {batch.appended: {node: broker-1, partition: orders/1}}, do: {elect: {partition: orders/1, leader: broker-3}}}
  - {when: {batch.retried: {node: shop, partition: orders/1}, nth: 3}, do: {cut: [broker-3, [broker-1, broker-2]]}, for: 32.948s}
expect: {}
