scenario: follower-with-stale-metadata
title: A follower misses an election
seed: 22160370
cluster:
  brokers: 3
  config: {log.index.interval.bytes: 100, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta, transaction.state.log.num.partitions: 1, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  cpu: none
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]], config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx, transaction.timeout.ms: 5000}
    send: {topic: orders, count: 144, every: 100ms, start: 200ms, key: "customer-{n % 12}", partition: 0, wait: true, transaction: {records: 1}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, commit: after}
faults:
  - {at: 5192ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 9552ms}}, for: 9652ms}
  - {at: 5192ms, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 5350ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 12448ms}
  - {at: 5350ms, do: {elect: {partition: orders/0}}}
expect: {}
