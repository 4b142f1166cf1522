scenario: fsync-fails-after-the-append
title: Fsync fails after the append
seed: 25708623
cluster:
  brokers: 1
  config: {log.flush.interval.messages: 1, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2,/data/3"}
  cpu: none
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
clients:
  shop:
    producer: {acks: 1, delivery.timeout.ms: 40s}
    send: {topic: orders, count: 8, every: 1ms, start: 5000ms, key: "customer-{n % 12}", partition: 0}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: {when: after, async: true}}
faults:
  - {at: 5000ms, do: {disk.error: {node: broker-1, nth: 1, operation: sync}}, for: 58737ms}
expect: {}
