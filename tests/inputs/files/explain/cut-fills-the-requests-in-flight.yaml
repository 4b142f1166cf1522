scenario: cut-fills-the-requests-in-flight
title: Cut fills the requests in flight
seed: 22721350
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 3], [3, 1], [1, 2]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 20ms, start: 200ms, key: "customer-{n % 12}"}
    database: {orders: {write: queue-first}}
faults:
  - {at: 1371ms, do: {cut: [broker-1, broker-2]}, for: 4213ms}
  - {at: 1749ms, do: {power-loss: broker-1}, for: 998ms}
  - {at: 1264ms, do: {isolate: broker-1}, for: ever}
  - {at: 1274ms, do: {heal: all}}
expect: {}
