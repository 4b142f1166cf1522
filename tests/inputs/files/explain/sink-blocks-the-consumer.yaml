scenario: sink-blocks-the-consumer
title: Sink blocks the consumer
seed: 25998656
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  disk: hdd
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    send: {topic: orders, count: 138, every: 100ms, partition: 2}
    database: {orders: {write: database-first}}
    on.failure: stop
  web:
    producer: {metadata.max.age.ms: 2000}
    send: {topic: orders, count: 56, every: 1ms}
  app:
    producer: {acks: 1}
    send: {topic: orders, count: 40, every: 1ms, key: "customer-{n % 12}"}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {sink: {sqlite: payments, inbox: check-first}}
faults:
  - {at: 6228ms, do: {crash: "coordinator(group billing)"}, for: 5732ms}
  - {at: 4381ms, do: {pause: broker-1}, until: {hw.advanced: {}}}
  - {when: {message.delivered: {api: InitProducerId, kind: request, from: shop}}, do: lose}
expect: {}
