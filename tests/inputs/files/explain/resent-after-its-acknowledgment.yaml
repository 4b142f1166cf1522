scenario: resent-after-its-acknowledgment
title: Resent after its acknowledgment
seed: 34693950
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000}
  disk: memory
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 160, every: 20ms, key: all, value: "order {n}", wait: true}
  web:
    profile: librdkafka-1.8
    send: {topic: orders, count: 29, every: 1ms, start: 200ms}
    on.failure: alarm
    on.restart: again
faults:
  - {when: {node.started: {}, nth: 2}, do: {disk.full: {node: broker-2}}, for: 33771ms}
  - {at: 421ms, do: {isolate: web}, for: 2103ms}
  - {at: 1565ms, do: {shutdown: web}, for: 1921ms}
expect: {}
