scenario: commit-waits-for-fencing
title: Commit waits for fencing
seed: 45996044
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    instances: 3
    producer: {acks: 0, delivery.timeout.ms: 40s}
    send: {topic: orders, count: 160, every: 50ms, start: 5000ms, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, client.rack: c}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: after}
faults:
  - {at: 6450ms, do: {disk.full: {node: broker-3}}, for: 565ms}
expect: {}
