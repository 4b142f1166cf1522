scenario: no-leader-during-a-shutdown
title: No leader during a shutdown
seed: 25618557
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3, replica.selector.class: RackAwareReplicaSelector, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  topics:
    orders: {}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 38, every: 200ms, start: 200ms, partition: 0, value: "order {n}"}
faults:
  - {at: 100ms, do: {shutdown: broker-3}, for: 15935ms}
expect: {}
