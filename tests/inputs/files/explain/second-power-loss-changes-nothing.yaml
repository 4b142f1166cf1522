scenario: second-power-loss-changes-nothing
title: Second power loss changes nothing
seed: 28257030
cluster:
  brokers: 2
  config: {replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
clients:
  shop:
    send: {topic: orders, count: 53, every: 1000ms, start: 200ms}
    database: {orders: {write: outbox, relay.every: 1s}}
  web:
    profile: librdkafka-2.0
    producer: {acks: all}
    send: {topic: orders, count: 44, every: 10ms, start: 200ms, size: 2KiB}
    on.failure: resend
  app:
    producer: {acks: 1}
    send: {topic: orders, count: 54, start: 5000ms, key: "customer-{n % 12}", value: "order {n}", wait: true}
    database: {orders: {write: outbox, relay.every: 1s}}
    on.failure: ignore
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 20ms, commit: {when: after, async: true}}
  mailer:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 1ms, effect: charge}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, max.poll.interval.ms: 5000}
    subscribe: orders
faults:
  - {at: 22342ms, do: {power-loss: {node: broker-2, torn: {partition: orders/0, at: 79%}}}, for: 16675ms}
  - {when: {offsets.committed: {}}, do: {power-loss: {node: any(broker)}}, for: 200ms}
  - {at: 10ms, do: {scale: {client: billing, instances: 3}}}
expect: {}
