scenario: failure-in-a-revoked-partition
title: Failure in a revoked partition
seed: 38863064
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.segment.bytes: 1KiB, log.cleaner.backoff.ms: 500, log.cleaner.min.cleanable.ratio: 0.1, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2,/data/3"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 37, every: 200ms, partition: 1, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", sink: {sqlite: payments, inbox: check-first}, fails: [{record: shop/8, until: 18s}], on.error: park-key, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, session.timeout.ms: 10s}
    assign: [orders/0]
    process: {takes: 1ms, commit: after}
  stats:
    profile: java-3.0
    consumer: {group.id: stats, auto.offset.reset: earliest, check.crcs: false}
    subscribe: orders
faults:
  - {when: {message.sent: {api: Heartbeat, kind: request, from: stats}}, do: {delay: 816ms}}
  - {at: 8738ms, do: {delete-topic: orders}}
expect: {}
