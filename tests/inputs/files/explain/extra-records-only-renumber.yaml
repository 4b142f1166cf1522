scenario: extra-records-only-renumber
title: Extra records only renumber
seed: 28078909
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {replication.factor: 3, replicas: [[4, 1, 2]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: 1}
    send: {topic: orders, count: 35, every: 200ms, start: 200ms, key: all, partition: 0, value: "order {n}"}
    on.restart: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: never}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: latest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {effect: charge, commit: after}
faults:
  - {at: 4233ms, do: {cut: [broker-4, broker-1]}, for: 13267ms}
  - {at: 4233ms, do: {cut: [broker-4, broker-2]}, for: 13109ms}
  - {at: 6033ms, do: {crash: broker-4}, for: 200ms}
  - {when: {leader.elected: {}}, do: {send: {client: shop, topic: orders, count: 16}}}
  - {at: 3366ms, do: {cut: [broker-4, broker-1]}, for: 12810ms}
  - {at: 5166ms, do: {isolate: broker-4}, for: 3760ms}
expect: {}
