scenario: workers-reorder-a-retried-batch
title: Workers reorder a retried batch
seed: 26834221
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  disk: hdd
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 2, replication.factor: 2}
clients:
  shop:
    producer: {acks: 1}
    send:
      - {topic: orders, count: 52, every: 10ms, start: 5000ms, key: "customer-{n % 12}", value: "order {n}"}
      - {topic: orders, count: 11, every: 1ms, start: 5000ms, value: "order {n}"}
    database: {orders: {write: queue-first}}
  web:
    send: {topic: orders, count: 47, every: 1000ms, value: "order {n}"}
  app:
    producer: {acks: all}
    send: {topic: orders, count: 33, every: 10ms, start: 200ms, partition: 0, size: 100B}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: 4, effect: charge}
faults:
  - {at: 5324ms, do: {send: {client: web, topic: orders, count: 11}}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 4337ms, do: {crash: "coordinator(group billing)"}, for: 1380ms}
expect: {}
