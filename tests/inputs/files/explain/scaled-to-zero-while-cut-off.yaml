scenario: scaled-to-zero-while-cut-off
title: Scaled to zero while cut off
seed: 36433876
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    send: {topic: orders, count: 6, every: 500ms, start: 1000ms, partition: 2}
    database: {orders: {write: outbox, relay.every: 20ms}}
    on.restart: next
  web:
    producer: {partitioner.ignore.keys: true}
    send: {topic: orders, count: 27, every: 10ms, start: 1000ms}
    on.restart: again
  billing:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: billing}
    subscribe: orders
faults:
  - {at: 2152ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 10ms, do: {isolate: "leader(orders/2)"}, for: 9681ms}
  - {at: 2391ms, do: {cut: [broker-2, broker-3]}, for: 13017ms}
  - {at: 2391ms, do: {cut: [broker-2, broker-1]}, for: 11297ms}
  - {at: 4191ms, do: {power-loss: broker-2}, for: 1709ms}
  - {at: 2179ms, do: {cut: [controller(), standby(1)]}, for: 6582ms}
  - {at: 2179ms, do: {cut: [controller(), standby(2)]}, for: 6582ms}
  - {at: 2189ms, do: {create-topic: {topic: in-flight}}}
expect: {}
