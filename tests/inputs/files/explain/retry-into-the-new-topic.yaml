scenario: retry-into-the-new-topic
title: Retry into the new topic
seed: 48072163
cluster:
  brokers: 1
  controllers: 3
  config: {log.segment.bytes: 2KiB, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 4, replicas: [[1], [1], [1], [1]]}
    payments: {partitions: 2, replicas: [[1], [1]]}
clients:
  shop:
    instances: 2
    producer: {compression.type: snappy, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 8, every: 50ms, key: "customer-{n % 12}"}
  billing:
    instances: 2
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky}
    subscribe: payments
    process: {commit: {when: before, every: record}}
faults:
  - {when: {message.sent: {api: SyncGroup, kind: request, from: billing-1}}, do: {pause: billing-1}}
  - {at: 260ms, do: {delete-topic: payments}}
  - {at: 7522ms, do: {create-topic: {topic: payments}}}
  - {at: 193ms, do: {isolate: broker-1}, for: ever}
  - {at: 1288ms, do: {heal: all}}
  - {at: 32ms, do: {isolate: controller()}, for: 10277ms}
expect: {}
