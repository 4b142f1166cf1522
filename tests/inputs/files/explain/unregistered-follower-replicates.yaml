scenario: unregistered-follower-replicates
title: Unregistered follower replicates
seed: 25244276
cluster:
  brokers: 3
  config: {replica.fetch.max.bytes: 200, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    profile: librdkafka-2.0
    instances: 2
    producer: {acks: 0, max.block.ms: 2000}
    send:
      - {topic: orders, count: 124, every: 50ms, start: 200ms, key: "customer-{n % 12}", size: 2KiB}
      - {topic: orders, count: 47, every: 50ms, start: 1000ms, key: all, value: "order {n}"}
    on.failure: ignore
  web:
    producer: {acks: all, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 35, every: 100ms, start: 1000ms, key: "customer-{n % 12}"}
    on.failure: resend
  app:
    producer: {compression.type: lz4}
    send:
      - {topic: orders, count: 15, every: 1ms, key: "customer-{n % 12}", size: 100B}
      - {topic: orders, count: 40, every: 1000ms, start: 5000ms, key: "{n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    assign: [orders/0]
    process: {takes: 5ms, sink: {sqlite: payments, inbox: insert-first}, commit: with-output}
faults:
  - {at: 5406ms, do: {crash: any(broker)}, for: 200ms}
  - {at: 1216ms, do: {cut: ["leader(orders/0)", "follower(orders/0, 1)"]}, for: 54682ms}
  - {at: 46516ms, do: {shutdown: "leader(orders/0)"}, for: 12327ms}
expect: {}
