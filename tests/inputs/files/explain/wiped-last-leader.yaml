scenario: wiped-last-leader
title: The last known leader returns with an empty disk
seed: 24395842
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  disk: hdd
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]], config: {compression.type: gzip}}
    payments: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false}
    send: {topic: payments, count: 63, every: 200ms, key: "{n}"}
  billing:
    instances: 3
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: [payments, orders]
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: [payments, orders]
    process: {takes: 5ms, effect: charge, commit: before}
  stats:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 1ms}
faults:
  - {at: 6405ms, do: {crash: broker-3}}
  - {at: 13954ms, do: {wipe: broker-3}}
  - {at: 13964ms, do: {start: broker-3}}
  - {when: {hw.advanced: {}, nth: 5}, do: {isolate: controller-1}}
expect: {}
