scenario: rolling
title: Rolling restart that is too fast
cluster:
  brokers: 3
  topics:
    orders: {partitions: 3, replication.factor: 3, config: {min.insync.replicas: 2}}
clients:
  shop:
    producer: {acks: all, delivery.timeout.ms: 5s, request.timeout.ms: 2s}
    send:
      - {topic: orders, count: 200, every: 200ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {takes: 5ms, effect: charge}
faults:
  - {at: 5s, do: {shutdown: broker-1}, for: 15s}
  - {at: 8s, do: {shutdown: broker-2}, for: 15s}
  - {at: 11s, do: {shutdown: broker-3}, for: 15s}
expect: {guarantee: at-least-once}
