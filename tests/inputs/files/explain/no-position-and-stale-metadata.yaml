scenario: no-position-and-stale-metadata
title: No position and stale metadata
seed: 38441232
cluster:
  brokers: 5
  config: {compression.type: zstd, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2"}
  disk: hdd
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 4, 5], [4, 5, 1]], config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {acks: 1, partitioner.ignore.keys: true, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 35, every: 200ms, key: "customer-{n % 12}", wait: true}
    on.restart: again
  web:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 177, every: 1ms, key: "{n}"}
    on.failure: stop
  app:
    producer: {linger.ms: 50, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 50, start: 1000ms, key: all, value: "order {n}"}
      - {topic: orders, count: 273, every: 10ms, start: 5000ms, key: "{n}"}
    on.failure: stop
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
faults:
  - {at: 3413ms, do: {shutdown: broker-3}, for: 1654ms}
  - {at: 1501ms, do: {cut: [controller-1, broker-4]}, for: 47248ms}
  - {at: 1330ms, do: {disk.full: {node: broker-4, log.dir: /data/2}}, for: 11951ms}
expect: {}
