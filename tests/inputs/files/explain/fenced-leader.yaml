scenario: fenced-leader
title: The controller shrinks the ISR of a crashed leader
seed: 22571621
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    send: {topic: orders, count: 33, every: 100ms, key: "{n}", size: 2KiB}
  web:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 9, every: 50ms, start: 200ms, key: "customer-{n % 12}", size: 2KiB}
    database: {orders: {write: queue-first}}
  app:
    producer: {acks: all}
    send: {topic: orders, count: 161, every: 1ms, partition: 0, size: 2KiB}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {sink: {sqlite: payments}, commit: stored}
faults:
  - {at: 1ms, do: {crash: broker-3}, for: ever}
expect: {}
