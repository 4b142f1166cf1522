scenario: order-across-a-deletion
title: Order across a deletion
seed: 34624837
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 4, 1], [4, 1, 2]]}
    payments: {replication.factor: 3, replicas: [[2, 3, 4]]}
clients:
  shop:
    producer: {acks: all, compression.type: snappy}
    send: {topic: payments, count: 121, every: 100ms, key: all}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: payments
    process: {takes: 500ms, effect: charge, commit: after}
faults:
  - {at: 2231ms, do: {cut: [broker-2, broker-3]}, for: 11074ms}
  - {at: 2231ms, do: {cut: [broker-2, broker-4]}, for: 11345ms}
  - {at: 4031ms, do: {crash: broker-2}, for: 2697ms}
  - {at: 4851ms, do: {delete-topic: payments}}
  - {at: 10793ms, do: {create-topic: {topic: payments}}}
  - {at: 2607ms, do: {cut: [broker-2, broker-3]}, for: 513ms}
  - {at: 2907ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-4, by: 1620ms}}, for: 1720ms}
  - {at: 2907ms, do: {elect: {partition: payments/0, leader: broker-3}}}
  - {at: 3070ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 2201ms}
  - {at: 3070ms, do: {elect: {partition: payments/0}}}
expect: {}
