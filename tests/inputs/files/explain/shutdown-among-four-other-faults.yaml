scenario: shutdown-among-four-other-faults
title: Shutdown among four other faults
seed: 21150070
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 2, replicas: [[2, 1]]}
clients:
  shop:
    instances: 3
    producer: {buffer.memory: 32KiB}
    send: {topic: orders, count: 99, every: 50ms, partition: 0, value: "order {n}"}
  web:
    send:
      - {topic: orders, count: 12, every: 50ms, size: 2KiB}
      - {topic: orders, count: 114, size: 100B}
    database: {orders: {write: database-first, rollback: [web/9]}}
  app:
    producer: {acks: 1, linger.ms: 0}
    send: {topic: orders, count: 19, every: 1ms, key: "{n}", size: 100B}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 500ms}
faults:
  - {at: 4148ms, do: {shutdown: "follower(orders/0)"}}
  - {at: 1775ms, do: {cut: [broker-2, broker-1]}, for: 671ms}
  - {at: 2075ms, do: {elect: {partition: orders/0, leader: broker-1}}}
  - {at: 2396ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 3736ms}
  - {at: 2396ms, do: {elect: {partition: orders/0}}}
expect: {}
