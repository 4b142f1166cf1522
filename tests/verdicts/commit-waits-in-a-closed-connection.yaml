scenario: commit-waits-in-a-closed-connection
title: A commit that waited in a closed connection is stored after a newer one
seed: 3581185
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    send: {topic: orders, count: 160, every: 20ms, start: 200ms, size: 2KiB}
    database: {orders: {write: outbox, relay.every: 20ms, rollback: [shop/1]}}
  billing:
    consumer: {group.id: billing, max.partition.fetch.bytes: 1KiB, session.timeout.ms: 10s}
    subscribe: orders
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 500ms, effect: charge}
  stats:
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {at: 895ms, do: {cut: [broker-2, broker-3]}, for: 12531ms}
  - {at: 895ms, do: {cut: [broker-2, broker-1]}, for: 11695ms}
  - {at: 8695ms, do: {crash: broker-2}, for: 3280ms}
  - {at: 2298ms, do: {isolate: "leader(orders/1)"}, for: 1149ms}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
expect: {commit-regress: ">= 1"}
