scenario: outage-after-the-last-write
title: Outage after the last write
seed: 29176523
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 2}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 160, every: 20ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 345, every: 10ms, size: 2KiB}
    on.failure: alarm
  billing:
    instances: 4
    consumer: {group.id: billing, max.poll.interval.ms: 5000, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {effect: charge}
faults:
  - {at: 1169ms, do: {crash: billing-1}, for: 10ms}
  - {at: 974ms, do: {shutdown: broker-1}, for: 339ms}
  - {at: 3535ms, do: {shutdown: broker-2}, for: 934ms}
  - {at: 8212ms, do: {shutdown: broker-3}, for: 1572ms}
  - {at: 0ms, do: {lose: {api: OffsetFetch, kind: response}}, for: 10700ms}
expect: {}
