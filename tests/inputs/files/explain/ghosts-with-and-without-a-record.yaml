scenario: ghosts-with-and-without-a-record
title: Ghosts with and without a record
seed: 45682683
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {acks: 0, linger.ms: 0, batch.size: 50B}
    send: {topic: orders, count: 46, every: 200ms, key: "customer-{n % 12}", value: "order {n}"}
    database: {orders: {write: queue-first, rollback: [shop/8]}}
    on.restart: next
  web:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 47, every: 10ms, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
faults:
  - {after: {record.polled: {}, by: 200ms}, do: {pause: "follower(orders/1)"}}
  - {at: 3099ms, do: {reassign: {partition: orders/1, replicas: [3, 4, 1, 2], throttle: 20KB/s}}}
expect: {}
