scenario: restart-within-the-session
title: Restart within the session
seed: 24154517
cluster:
  brokers: 1
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
clients:
  shop:
    send: {topic: orders, count: 73, every: 200ms, partition: 2}
    on.restart: resend
  web:
    producer: {linger.ms: 0}
    send:
      - {topic: orders, count: 35, every: 1ms, start: 5000ms, key: "{n}", size: 2KiB}
      - {topic: orders, count: 4, rate: 500/s}
    on.failure: ignore
  app:
    send: {topic: orders, count: 50, every: 50ms, key: "{n}"}
    database: {orders: {write: outbox, relay.every: 1s, rollback: [app/6]}}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms, effect: charge, fails: [{record: web/4, until: 6s}], on.error: retry, commit: {when: after, async: true}}
faults:
  - {at: 10389ms, do: {shutdown: "coordinator(group billing)"}, for: 200ms}
expect: {}
