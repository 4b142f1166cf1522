scenario: queued-behind-a-paused-follower
title: Queued behind a paused follower
seed: 38530251
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    profile: java-3.0
    send: {topic: orders, count: 135, every: 100ms, start: 200ms, key: "{n}", size: 100B}
    on.failure: ignore
  billing:
    consumer: {auto.offset.reset: earliest, fetch.min.bytes: 1KiB}
    assign: [orders/0]
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: payments
  stats:
    profile: librdkafka-1.8
    consumer: {group.id: stats, auto.offset.reset: earliest, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    assign: [orders/0]
    process: {takes: 100ms}
faults:
  - {when: {record.sent: {node: shop}, nth: 9}, do: {crash: shop}, for: 970ms}
  - {at: 6189ms, do: {cut: [broker-1, broker-2]}, for: 11062ms}
  - {at: 6189ms, do: {cut: [broker-1, broker-3]}, for: 9854ms}
  - {at: 6989ms, do: {crash: broker-1}, for: 9051ms}
  - {when: {record.polled: {}, nth: 9}, do: {pause: broker-3}, for: ever}
expect: {}
