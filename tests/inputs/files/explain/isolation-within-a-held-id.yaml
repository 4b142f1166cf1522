scenario: isolation-within-a-held-id
title: Isolation within a held id
seed: 30152188
cluster:
  brokers: 3
  config: {log.roll.ms: 1000, log.roll.jitter.ms: 900, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {linger.ms: 0, batch.size: 50B}
    send: {topic: orders, count: 96, every: 50ms, key: all, partition: 0, size: 2KiB}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, group.protocol: consumer}
    subscribe: orders
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: {when: after, every: record}}
faults:
  - {at: 2174ms, do: {isolate: shop}, for: 6971ms}
  - {when: {message.sent: {api: InitProducerId, kind: response, to: shop}}, do: {hold: {}}, for: 10596ms}
expect: {}
