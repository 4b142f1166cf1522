scenario: power-loss-undoes-a-truncation
title: A power loss brings back truncated records that the broker had never flushed
seed: 1257
cluster:
  brokers: [{id: broker-1, rack: a}, {id: broker-2, rack: b}, {id: broker-3, rack: c}]
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 12, every: 100ms, start: 4s, key: "customer-{n % 5}"}
  billing:
    consumer: {auto.offset.reset: earliest, group.id: billing}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
faults:
  - {when: {message.sent: {from: broker-1, to: shop, api: Produce, kind: response}, nth: 4}, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 1min}
  - {when: {batch.retried: {node: shop, partition: orders/0}}, do: {power-loss: {node: broker-1, keep: none}}, for: 34.42s}
  - {when: {log.truncated: {node: broker-1, partition: orders/0}}, do: {power-loss: {node: broker-1, keep: none}}, for: 6.135s}
expect:
  guarantee: at-least-once
