scenario: shutdown-elects-a-lagging-replica
title: Shutdown elects a lagging replica
seed: 35771724
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, compression.type: zstd, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    instances: 2
    producer: {acks: 1}
    send: {topic: orders, count: 160, every: 50ms, partition: 0, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
  mailer:
    consumer: {group.id: mailer, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 500ms, commit: after}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: with-output}
faults:
  - {at: 3119ms, do: {cut: [broker-2, broker-3]}, for: 11096ms}
  - {at: 3119ms, do: {cut: [broker-2, broker-1]}, for: 12070ms}
  - {at: 3353ms, do: {shutdown: broker-2}, for: 200ms}
  - {at: 4749ms, do: {pause: controller-1}, for: ever}
  - {when: {record.processed: {}, nth: 16}, do: {crash: "owner(orders/0, billing)"}, for: 57876ms}
expect: {}
