scenario: reset-skips-a-failing-record
title: Reset skips a failing record
seed: 36341854
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.roll.jitter.ms: 900, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]]}
    payments: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]]}
    mails: {partitions: 4, replication.factor: 2, config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {acks: 1, metadata.max.age.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: mails, count: 41, every: 1000ms, key: all}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: [mails, orders]
    process: {takes: 1ms, threads: {count: 2, by: partition}, sink: {sqlite: payments}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: mails
    process: {takes: 20ms, effect: charge, fails: [{record: shop/8, until: 10s}], on.error: retry, commit: after}
faults:
  - {at: 7699ms, do: {scale: {client: mailer, instances: 0}}}
  - {at: 9699ms, do: {reset-offsets: {group: mailer, topic: mails, to: latest}}}
  - {at: 10699ms, do: {scale: {client: mailer, instances: 1}}}
  - {at: 45742ms, do: {pause: billing-1}, for: 15688ms}
expect: {}
