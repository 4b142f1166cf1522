scenario: acked-above-a-fenced-high-watermark
title: A leader is fenced forever before its high watermark passes a record
# Both replicas have the record, so it is not lost.
seed: 3827383
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  disk: hdd
  topics:
    orders: {replication.factor: 2, replicas: [[3, 1]]}
    payments: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {buffer.memory: 32KiB}
    send: {topic: orders, count: 76, every: 100ms, start: 200ms, partition: 0, size: 2KiB}
    on.failure: stop
  web:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 176, every: 1ms}
    on.restart: again
  app:
    profile: librdkafka-1.8
    send: {topic: payments, count: 2, every: 1000ms, start: 1000ms, key: all, size: 2KiB}
    database: {payments: {write: database-first}}
    on.restart: resend
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: after}
faults:
  - {at: 2599ms, do: {crash-at: {node: broker-3, operation: 18, applied: none}}, for: 6957ms}
  - {every: "uniform(1s, 5s)", to: 13604ms, do: {pause: broker-1}, for: 200ms}
  - {when: {isr.expanded: {}}, do: {slow: {between: [broker-1, controller-1], latency: 2s}}, for: ever}
expect: {guarantee: none}
