scenario: duplicates-in-two-partitions
title: Duplicates in two partitions
seed: 44140099
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 43, key: "customer-{n % 12}", size: 2KiB}
  web:
    producer: {acks: 1}
    send:
      - {topic: orders, count: 15, every: 50ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 195, every: 1ms, key: "customer-{n % 12}", size: 2KiB}
  app:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send:
      - {topic: orders, count: 14, every: 50ms, size: 2KiB}
      - {topic: orders, count: 45, every: 100ms, size: 100B}
    database: {orders: {write: outbox, relay.every: 20ms, rollback: [app/3]}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10}
    subscribe: orders
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: stored}
faults:
  - {at: 0ms, do: {cut: ["leader(orders/1)", "follower(orders/1, 1)"]}, for: 50984ms}
  - {at: 45300ms, do: {crash: "leader(orders/1)"}, for: 46685ms}
  - {at: 0ms, do: {disk.lose-write: {node: "follower(orders/1, 2)", nth: 1}}, for: 6010ms}
  - {when: {message.sent: {api: OffsetCommit, kind: request}}, do: {crash: controller-1}}
expect: {}
