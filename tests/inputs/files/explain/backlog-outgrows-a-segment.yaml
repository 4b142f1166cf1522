scenario: backlog-outgrows-a-segment
title: Backlog outgrows a segment
seed: 33595370
cluster:
  brokers: 5
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  disk: memory
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 50ms, key: all, partition: 0, size: 100B}
    on.failure: ignore
  billing:
    consumer: {group.id: billing}
    subscribe: orders
    process: {commit: after}
faults:
  - {when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 25}, do: {lose: {notice: silence}}}
  - {at: 12370ms, do: {pause: "leader(orders/0)"}, for: 1153ms}
  - {at: 5191ms, do: {crash: shop}, for: 747ms}
expect: {}
