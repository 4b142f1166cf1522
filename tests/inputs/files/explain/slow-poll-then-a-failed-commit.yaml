scenario: slow-poll-then-a-failed-commit
title: Slow poll then a failed commit
seed: 35980932
cluster:
  brokers: 3
  config: {replica.fetch.max.bytes: 200, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  disk: hdd
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, compression.type: zstd}
    send: {topic: orders, count: 152, every: 50ms, partition: 0}
  web:
    profile: librdkafka-2.0
    send: {topic: orders, count: 51, every: 50ms}
  app:
    send: {topic: orders, count: 29, every: 1ms, key: "customer-{n % 12}", value: "order {n}"}
    on.failure: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: with-output}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: {when: after, async: true}}
faults:
  - {when: {message.delivered: {api: SyncGroup, kind: request, from: billing}}, do: {isolate: shop}, for: 3952ms}
expect: {}
