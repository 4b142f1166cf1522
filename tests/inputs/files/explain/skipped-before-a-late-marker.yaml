scenario: skipped-before-a-late-marker
title: A consumer starts after a record whose transaction had a late marker
seed: 22243658
cluster:
  brokers: 5
  features: {transaction.version: 1}
  controllers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, transaction.state.log.num.partitions: 1}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 5]], config: {compression.type: uncompressed}}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 10, every: 500ms, start: 1000ms, key: "{n}", size: 100B, transaction: {records: 2}}
  web:
    producer: {acks: 1}
    send: {topic: orders, count: 399, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, max.partition.fetch.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, threads: {count: 4, by: key}, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: before, every: record}}
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 35s}}
  - {when: {message.sent: {api: EndTxn, kind: response}, nth: 3}, do: {delay: 35s}}
  - {at: 3675ms, do: {cut: [controller(), standby(1)]}, for: 12970ms}
  - {at: 3675ms, do: {cut: [controller(), standby(2)]}, for: 12970ms}
  - {at: 3685ms, do: {create-topic: {topic: in-flight}}}
  - {at: 4054ms, do: {reassign: {partition: orders/2, replicas: [3, 5, 4]}}}
expect: {}
