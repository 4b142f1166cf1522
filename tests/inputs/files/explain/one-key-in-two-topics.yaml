scenario: one-key-in-two-topics
title: One key in two topics
seed: 37305168
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, message.max.bytes: 1000B, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 2, replication.factor: 3, config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
    mails: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {compression.type: zstd, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send:
      - {topic: mails, count: 68, every: 100ms, key: all, partition: 3}
      - {topic: orders, count: 46, start: 1000ms, key: all}
  web:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 12, rate: 500/s, start: 200ms, key: "customer-{n % 12}", value: "order {n}"}
    database: {payments: {write: database-first}}
    on.failure: ignore
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: [mails, orders]
    process: {takes: 5ms, effect: charge, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: mails
    process: {effect: charge, fails: [{record: web/1, until: 5s}], on.error: skip, commit: {when: after, upto: highest}}
  stats:
    profile: java-3.0
    consumer: {group.id: stats, auto.offset.reset: earliest, group.protocol: consumer, auto.commit.interval.ms: 1000}
    subscribe: mails
    process: {takes: 500ms, effect: charge}
faults:
  - {at: 7648ms, do: {crash: "follower(mails/3)"}, until: {isr.shrunk: {}}}
  - {at: 2642ms, do: {shutdown: shop}, for: 2895ms}
  - {at: 2292ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 200ms}}, for: 300ms}
  - {at: 2292ms, do: {elect: {partition: mails/3, leader: broker-1}}}
  - {at: 2403ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 804ms}
  - {at: 2403ms, do: {elect: {partition: mails/3}}}
expect: {}
