scenario: abandoned-request-written-late
title: Abandoned request written late
seed: 28587141
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3}
    payments: {replication.factor: 3}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: payments, count: 37, every: 50ms, partition: 0}
      - {topic: orders, count: 42, key: "customer-{n % 12}", size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.max.wait.ms: 50, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    subscribe: payments
faults:
  - {at: 844ms, do: {cut: [brokers, mailer-3]}, for: 47200ms}
  - {at: 666ms, do: {crash-at: {node: "follower(payments/0, 1)", operation: 6, applied: whole}}, for: 6200ms}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 21}, do: lose}
expect: {}
