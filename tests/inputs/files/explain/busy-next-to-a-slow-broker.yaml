scenario: busy-next-to-a-slow-broker
title: Busy next to a slow broker
seed: 37616448
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500}
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {linger.ms: 50}
    send:
      - {topic: orders, count: 127, key: "customer-{n % 12}", value: "order {n}"}
      - {topic: orders, count: 42, start: 1000ms, size: 100B}
    on.failure: stop
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1, max.poll.interval.ms: 5000, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 1, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: {when: after, every: 5}}
  stats:
    profile: java-3.0
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: after}
faults:
  - {at: 0ms, do: {crash: broker-3}, for: 6379ms}
  - {at: 50ms, do: {wipe: broker-3}}
  - {at: 0ms, do: {cpu.slow: {node: broker-1, factor: 3}}, for: 45624ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
