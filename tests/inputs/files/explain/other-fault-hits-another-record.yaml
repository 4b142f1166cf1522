scenario: other-fault-hits-another-record
title: Other fault hits another record
seed: 47659789
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, num.io.threads: 1, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    profile: java-3.0
    producer: {compression.type: lz4}
    send:
      - {topic: payments, count: 160, every: 20ms}
      - {topic: payments, count: 25, every: 50ms, start: 5000ms, key: "customer-{n % 12}", size: 2KiB}
  web:
    producer: {acks: all}
    send: {topic: payments, count: 3, every: 1ms, start: 5000ms, key: "{n}", size: 2KiB}
  app:
    send: {topic: payments, count: 55, every: 1ms, key: "customer-{n % 12}", size: 100B}
  billing:
    profile: librdkafka-2.0
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: payments
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 1ms}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: payments
faults:
  - {at: 2704ms, do: {partition: [[broker-2], [controller-1, broker-1, broker-3]]}, for: 14046ms}
  - {at: 2312ms, do: {power-loss: broker-3}}
  - {at: 19091ms, do: {start: broker-3}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 9}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
