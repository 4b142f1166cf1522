scenario: deleted-during-the-first-rebalance
title: Deleted during the first rebalance
seed: 20932236
cluster:
  brokers: 5
  controllers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {replicas: [[1]]}
clients:
  shop:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 151, every: 100ms}
    on.restart: resend
  billing:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
faults:
  - {after: {message.sent: {api: JoinGroup, kind: request, from: billing-1}, by: 200ms}, do: {slow: {between: [broker-1, shop], latency: 300ms}}, for: 2907ms}
  - {at: 4391ms, do: {cut: [controller(), standby(1)]}, for: 8368ms}
  - {at: 4391ms, do: {cut: [controller(), standby(2)]}, for: 8368ms}
  - {at: 4401ms, do: {create-topic: {topic: in-flight}}}
  - {at: 1443ms, do: {reassign: {partition: orders/0, replicas: [3, 5], throttle: 1MB/s}}}
  - {when: {reassignment.started: {}}, do: {reassign: {partition: orders/0, cancel: true}}}
expect: {}
