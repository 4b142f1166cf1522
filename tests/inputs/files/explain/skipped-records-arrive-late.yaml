scenario: skipped-records-arrive-late
title: Skipped records arrive late
seed: 23627166
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: memory
  cpu: none
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 216, every: 10ms, partition: 0, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments}, commit: {when: after, async: true}}
  mailer:
    instances: 2
    consumer: {group.id: mailer, group.protocol: consumer}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments}, commit: after}
faults:
  - {at: 401ms, do: {disk.slow: {node: broker-3}}, for: ever}
expect: {}
