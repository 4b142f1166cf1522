scenario: commit-in-flight-at-the-time-limit
title: A corrupt batch keeps a follower behind until the run's time limit
# The run ends while an offset commit is being replicated.
seed: 3713394
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, buffer.memory: 32KiB}
    send: {topic: orders, count: 23, every: 1000ms, key: all, size: 2KiB}
  billing:
    consumer: {group.id: billing, group.instance.id: desk}
    subscribe: orders
    process: {takes: 100ms, effect: charge}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 100ms, effect: charge, fails: [{record: shop/3, until: 4s}], on.error: park-key}
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: with-output}
faults:
  - {at: 11531ms, do: {disk.corrupt: {node: "leader(orders/0)", partition: orders/0, offset: 0}}}
  - {at: 26977ms, do: {crash: broker-3}}
  - {at: 36023ms, do: {wipe: broker-3}}
  - {at: 36033ms, do: {start: broker-3}}
  - {when: {record.sent: {node: shop}}, do: {crash: shop}, for: 1401ms}
expect: {guarantee: none}
