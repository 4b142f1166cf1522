scenario: directory-fails-after-fault
title: A broker takes a directory offline after its disk has space again
seed: 9579890
cluster:
  brokers: 1
  controllers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, log.dirs: "/data/1,/data/2,/data/3", metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
    payments: {partitions: 2}
    mails: {partitions: 2}
clients:
  shop:
    send: {topic: mails, count: 138, every: 100ms, start: 1000ms, partition: 1}
    database: {mails: {write: outbox, relay.every: 1s}}
    on.restart: again
  web:
    producer: {acks: 1}
    send:
      - {topic: payments, count: 57, every: 1000ms, key: "customer-{n % 12}", size: 100B}
      - {topic: orders, count: 35, every: 1ms, key: "{n}"}
    on.failure: resend
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB}
    subscribe: mails
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: latest, group.protocol: consumer}
    subscribe: mails
    process: {takes: 500ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {after: {message.delivered: {api: ConsumerGroupHeartbeat, kind: response, to: mailer}, by: 5000ms}, do: {disk.full: {node: broker-1}}, for: 10ms}
  - {at: 4480ms, do: {power-loss: {node: controller()}}, for: 46876ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 7688ms, do: {pause: [controller(), standby(1)]}, for: 8547ms}
expect: {}
