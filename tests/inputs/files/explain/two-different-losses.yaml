scenario: two-different-losses
title: Two different losses
seed: 21810015
cluster:
  brokers: 3
  controllers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: 1}
    send:
      - {topic: orders, count: 17, every: 200ms, start: 200ms, key: "customer-{n % 12}"}
      - {topic: orders, count: 49, rate: 500/s, start: 1000ms, size: 100B}
    on.restart: resend
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, fails: [{record: shop/9, until: 9s}], on.error: skip, commit: {when: after, every: 5}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: orders
    process: {commit: {when: after, async: true}}
  stats:
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest, group.protocol: consumer, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: check-first}}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
  - {at: 989ms, do: {cut: [broker-3, broker-1]}, for: 49846ms}
  - {at: 989ms, do: {cut: [broker-3, broker-2]}, for: 48546ms}
  - {at: 46289ms, do: {crash: broker-3}, for: 1537ms}
  - {at: 1820ms, do: {crash: broker-2}, for: 999ms}
  - {at: 1812ms, do: {shutdown: controller()}, for: 3983ms}
expect: {}
