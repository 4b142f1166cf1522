scenario: key-in-an-explicit-partition
title: Key in an explicit partition
seed: 22197182
cluster:
  brokers: 5
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  disk: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2]]}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 172, every: 1ms, key: "customer-{n % 12}", partition: 0}
      - {topic: orders, count: 46, start: 5000ms, key: "customer-{n % 12}"}
  web:
    profile: librdkafka-2.0
    send:
      - {topic: orders, count: 16, every: 100ms}
      - {topic: orders, count: 370, every: 1ms, key: "customer-{n % 12}", size: 2KiB}
    database: {orders: {write: outbox, relay.every: 1s}}
  app:
    producer: {max.in.flight.requests.per.connection: 1}
    send:
      - {topic: orders, count: 34, every: 1ms, start: 1000ms}
      - {topic: orders, count: 38, every: 1ms, start: 200ms, key: "{n}"}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: {when: before, every: record}}
faults:
  - {when: {record.processed: {}, nth: 47}, do: {pause: "owner(orders/0, billing)"}, for: 50071ms}
expect: {}
