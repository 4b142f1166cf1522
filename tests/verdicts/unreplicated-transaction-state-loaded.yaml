scenario: unreplicated-transaction-state-loaded
title: A coordinator loads a transaction state that its successor never had
seed: 9505248
cluster:
  brokers: 3
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2,/data/3", transaction.state.log.num.partitions: 1}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, transactional.id: shop-tx}
    send: {topic: orders, count: 2, every: 100ms, start: 5000ms, key: all, transaction: {records: 50}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, isolation.level: read_committed}
    subscribe: orders
    process: {commit: before}
  mailer:
    consumer: {group.id: mailer, isolation.level: read_committed}
    subscribe: orders
    process: {threads: {count: 2, by: partition}, effect: charge, commit: before}
  stats:
    profile: librdkafka-2.0
    consumer: {group.id: stats, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {threads: 4, effect: charge}
faults:
  - {at: 5023ms, do: {shutdown: broker-1}, for: 2824ms}
  - {at: 8558ms, do: {shutdown: broker-2}, for: 1219ms}
  - {at: 11941ms, do: {shutdown: broker-3}, for: 2505ms}
  - {when: {txn.ended: {}}, do: {pause: shop}, for: 75000ms}
  - {at: 5015ms, do: {cut: [broker-2, broker-3]}, for: 55835ms}
  - {at: 5015ms, do: {cut: [broker-2, broker-1]}, for: 56422ms}
  - {at: 50315ms, do: {crash: broker-2}, for: 200ms}
expect: {}
