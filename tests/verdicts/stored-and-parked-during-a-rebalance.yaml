scenario: stored-and-parked-during-a-rebalance
title: Records that are stored, committed and parked outlive a rebalance
seed: 3040511
cluster:
  brokers: 2
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]]}
    payments: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]], config: {compression.type: uncompressed}}
    mails: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]]}
clients:
  shop:
    send: {topic: payments, count: 160, every: 50ms, start: 1000ms, key: all, size: 100B}
  web:
    instances: 2
    producer: {linger.ms: 0, batch.size: 50B}
    send: {topic: orders, count: 2, every: 1ms, wait: true}
  app:
    producer: {acks: 0}
    send: {topic: orders, count: 49, every: 1000ms, key: all}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: payments
    process: {effect: charge, sink: {sqlite: payments}, fails: [{record: shop/4, until: 10s}], on.error: park-key, commit: {when: stored, rescan: true}}
faults:
  - {at: 6392ms, do: {elect: {partition: payments/2, leader: broker-1}}}
  - {at: 6196ms, do: {scale: {client: billing, instances: 2}}}
expect: {}
