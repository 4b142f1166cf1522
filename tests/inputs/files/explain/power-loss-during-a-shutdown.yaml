scenario: power-loss-during-a-shutdown
title: Power loss during a shutdown
seed: 39310663
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  disk: none
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 2, replication.factor: 3, config: {compression.type: gzip}}
clients:
  shop:
    profile: librdkafka-2.0
    send: {topic: orders, count: 66, every: 100ms, key: "customer-{n % 12}", size: 100B}
    on.failure: resend
  web:
    producer: {acks: all, delivery.timeout.ms: 40s}
    send: {topic: payments, count: 34, every: 50ms, start: 5000ms, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 100ms, effect: charge}
faults:
  - {at: 1025ms, do: {shutdown: broker-1}, for: 564ms}
  - {at: 1724ms, do: {shutdown: broker-2}, for: 494ms}
  - {at: 2591ms, do: {shutdown: broker-3}, for: 1239ms}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
  - {at: 2513ms, do: {power-loss: {node: broker-1, torn: {partition: orders/1, at: 57%}}}, for: 9845ms}
expect: {}
