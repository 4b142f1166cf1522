scenario: commit-in-a-revocation-and-a-worker
title: A revocation and a worker both commit while the coordinator is unavailable
seed: 2002
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders:
      replicas: [[1, 2, 3], [2, 3, 1]]
clients:
  shop:
    producer: {acks: all, linger.ms: 0, metadata.max.age.ms: 1s}
    send: [{topic: orders, count: 3, every: 10ms, start: 10s, key: customer-2, value: "order {n}"}, {topic: orders, count: 1, every: 10ms, start: 15s, key: customer-2, value: "order {n + 3}"}]
  billing:
    instances: 3
    consumer: {auto.offset.reset: earliest, group.id: billing, group.protocol: consumer}
    subscribe: orders
    process:
      takes: [{record: shop/2, is: 20s}, 1ms]
      effect: charge
      commit: after
faults:
  - {at: 11s, do: {add-partitions: {topic: orders, to: 3}}}
  - {when: {message.sent: {from: billing-3, to: broker-2, api: ConsumerGroupHeartbeat, kind: request, quiet: false}}, do: {power-loss: {node: broker-2}}, for: 500ms}
  - {when: {batch.appended: {node: broker-1, partition: orders/2}}, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 1min}
  - {when: {message.sent: {from: broker-1, to: billing-3, api: OffsetCommit, kind: response}, nth: 2}, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 1min}
expect: {}
