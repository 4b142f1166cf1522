scenario: reset-offset-beyond-a-former-leader
title: After reset-offsets, a consumer asks an isolated former leader
seed: 1000248
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send:
      - {topic: orders, count: 70, every: 200ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 41, every: 1ms, key: "{n}", value: "order {n}", wait: true}
    on.failure: resend
  billing:
    profile: librdkafka-2.0
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, fails: [{record: shop/2, until: 2s}], on.error: skip, commit: {when: stored, rescan: true}}
faults:
  - {at: 9023ms, do: {scale: {client: billing, instances: 0}}}
  - {at: 11023ms, do: {reset-offsets: {group: billing, topic: orders, to: latest}}}
  - {at: 12023ms, do: {scale: {client: billing, instances: 2}}}
  - {at: 2166ms, do: {partition: [[broker-1], [controller-1, broker-2, broker-3, broker-4]]}, for: 46777ms}
expect: {guarantee: none}
