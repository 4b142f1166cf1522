scenario: crash-reorders-two-lookups
title: Crash reorders two lookups
seed: 35324435
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    send:
      - {topic: orders, count: 145, every: 100ms, partition: 1}
      - {topic: orders, count: 11, every: 1ms, start: 5000ms, key: "{n}"}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    assign: [orders/0, orders/1]
    process: {takes: 500ms, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: with-output}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)"}
faults:
  - {when: {message.sent: {api: OffsetFetch, kind: response}}, do: {lose: {notice: silence}}}
  - {at: 5642ms, do: {crash: "leader(orders/1)"}, for: 8777ms}
expect: {}
