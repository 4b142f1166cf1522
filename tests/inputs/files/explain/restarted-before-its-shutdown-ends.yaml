scenario: restarted-before-its-shutdown-ends
title: Restarted before its shutdown ends
seed: 36756375
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 125, every: 100ms, key: all, partition: 1}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {when: {message.delivered: {api: OffsetFetch, kind: request}}, do: {shutdown: billing}, for: 20414ms}
  - {at: 4644ms, do: {scale: {client: billing, instances: 2}}}
  - {at: 2153ms, do: {cut: [broker-3, broker-4]}, for: 704ms}
  - {at: 2453ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-1, by: 1873ms}}, for: 1973ms}
  - {at: 2453ms, do: {elect: {partition: orders/1, leader: broker-4}}}
  - {at: 2807ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-4}}, for: 4535ms}
  - {at: 2807ms, do: {elect: {partition: orders/1}}}
expect: {}
