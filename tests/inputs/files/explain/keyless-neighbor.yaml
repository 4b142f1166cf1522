scenario: keyless-neighbor
title: A record without a key fails its batch
seed: 21526044
cluster:
  brokers: 3
  controllers: 3
  config: {min.insync.replicas: 2, compression.type: zstd, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    producer: {acks: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: orders, count: 18, every: 50ms, key: "customer-{n % 12}", partition: 0, value: "order {n}"}
      - {topic: orders, count: 18, every: 1000ms, size: 2KiB}
    on.restart: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 500ms, sink: {sqlite: payments, inbox: insert-first}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 5ms, commit: after}
faults:
  - {at: 462ms, do: {cut: [broker-3, broker-1]}, for: 11318ms}
  - {at: 8262ms, do: {shutdown: broker-3}, for: 1741ms}
  - {when: {message.sent: {api: AlterPartition, kind: response}}, do: {pause: controller()}, for: 10ms}
  - {when: {offsets.committed: {}}, do: {shutdown: mailer}, for: 5430ms}
  - {at: 312ms, do: {power-loss: controller()}, for: 4158ms}
expect: {}
