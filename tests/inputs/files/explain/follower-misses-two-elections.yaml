scenario: follower-misses-two-elections
title: Follower misses two elections
seed: 29564219
cluster:
  brokers: 5
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2], [1, 2, 3], [2, 3, 4]], config: {segment.bytes: 1KiB}}
    payments: {partitions: 3, replicas: [[2], [3], [4]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 43, partition: 3}
    on.restart: next
  billing:
    instances: 4
    consumer: {group.id: billing, metadata.max.age.ms: 2000}
    subscribe: orders
    process: {takes: 500ms, fails: [{record: shop/8, until: 19s}], on.error: retry, commit: before}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, check.crcs: false}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 300ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-4, by: 1778ms}}, for: 1878ms}
  - {at: 300ms, do: {elect: {partition: orders/3, leader: broker-3}}}
  - {at: 601ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 2446ms}
  - {at: 601ms, do: {elect: {partition: orders/3}}}
expect: {}
