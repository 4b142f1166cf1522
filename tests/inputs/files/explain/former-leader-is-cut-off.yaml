scenario: former-leader-is-cut-off
title: Former leader is cut off
seed: 30579207
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3}
    mails: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: mails, count: 33, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, partition.assignment.strategy: sticky}
    subscribe: payments
    process: {effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 0ms, do: {cut: [broker-3, broker-1]}, for: 562ms}
  - {at: 300ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 1637ms}}, for: 1737ms}
  - {at: 300ms, do: {elect: {partition: mails/2, leader: broker-1}}}
  - {at: 512ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 4612ms}
  - {at: 512ms, do: {elect: {partition: mails/2}}}
  - {at: 0ms, do: {cut: [broker-3, broker-1]}, for: 12407ms}
  - {at: 582ms, do: {power-loss: broker-3}, for: 41702ms}
  - {at: 0ms, do: {cut: [broker-3, broker-1]}, for: 471ms}
  - {at: 300ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 1445ms}}, for: 1545ms}
  - {at: 300ms, do: {elect: {partition: mails/2, leader: broker-1}}}
  - {at: 421ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 4286ms}
  - {at: 421ms, do: {elect: {partition: mails/2}}}
expect: {}
