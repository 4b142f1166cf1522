scenario: first-batch-on-the-old-leader
title: The first records went to a leader that was cut off; the next one never heard of their producer
seed: 312
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 28, every: 1s, key: "customer-{n % 5}", size: 2KiB}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky, auto.commit.interval.ms: 1000}
    subscribe: [orders, payments]
    process: {takes: 20ms, effect: charge}
faults:
  - {at: 1ms, do: {partition: [[broker-1], [controller-1, broker-2, broker-3]]}, for: ever}
  - {at: 3255ms, do: {power-loss: {node: "follower(payments/0)", keep: none}}}
  - {when: {message.sent: {api: Fetch, kind: request}, nth: 2}, do: {crash: "leader(orders/1)"}, for: 20s}
expect: {guarantee: none}
