scenario: power-loss-after-a-wipe
title: Power loss after a wipe
seed: 23387773
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]], config: {compression.type: gzip}}
clients:
  shop:
    producer: {acks: 0, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 132, every: 50ms, start: 1000ms, key: "customer-{n % 12}", partition: 0, size: 100B}
    database: {orders: {write: database-first}}
  billing:
    profile: librdkafka-2.0
    instances: 4
    consumer: {group.id: billing, fetch.min.bytes: 1KiB, max.poll.interval.ms: 5000, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 500ms, effect: charge}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
  stats:
    consumer: {auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    assign: [orders/0]
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {at: 3046ms, do: {crash: broker-1}}
  - {at: 3336ms, do: {wipe: broker-1}}
  - {at: 3346ms, do: {start: broker-1}}
  - {at: 4179ms, do: {power-loss: {node: broker-2, torn: {partition: orders/0, at: 42%}}}, for: 16934ms}
  - {at: 4000ms, do: {scale: {client: billing, instances: 5}}}
expect: {}
