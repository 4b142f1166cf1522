# vacuous
scenario: outbox-for-a-partition-that-is-gone
title: A topic comes back without the partition of the outbox
seed: 5861
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    profile: java-3.0
    instances: 2
    producer: {partitioner.ignore.keys: true}
    send: {topic: orders, count: 116, every: 100ms, key: "{n}"}
    on.restart: again
  web:
    producer: {buffer.memory: 32KiB}
    send: {topic: orders, count: 33, every: 1000ms, start: 200ms, key: all, partition: 1, value: "order {n}"}
    database: {orders: {write: outbox, relay.every: 20ms}}
    on.restart: resend
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 500ms, sink: {sqlite: payments, inbox: insert-first}, fails: [{record: shop-1/7, until: 8s}], on.error: park-key, commit: with-output}
  mailer:
    instances: 3
    consumer: {group.id: mailer, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 500ms, threads: 4, effect: charge, fails: [{record: shop-1/3, until: 14s}], on.error: skip, commit: after}
  stats:
    consumer: {group.id: stats, auto.offset.reset: latest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 4727ms, do: {delete-topic: orders}}
  - {at: 13306ms, do: {create-topic: {topic: orders}}}
  - {when: {record.processed: {}, nth: 148}, do: {crash: "owner(orders/0, billing)"}, for: 6537ms}
  - {when: {record.sent: {node: shop-1}, nth: 3}, do: {crash: shop-1}, for: 1939ms}
expect: {guarantee: none}
