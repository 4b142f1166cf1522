scenario: skipped-record-with-an-early-commit
title: Skipped record with an early commit
seed: 28931456
cluster:
  brokers: 5
  controllers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  cpu: none
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2]]}
    payments: {partitions: 4, replication.factor: 3}
    mails: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 5]]}
clients:
  shop:
    producer: {acks: 0, compression.type: zstd}
    send: {topic: payments, count: 284, every: 10ms, start: 200ms, key: all, partition: 0, size: 100B}
    database: {payments: {write: database-first}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: payments
    process: {takes: 5ms, effect: charge, commit: after}
  mailer:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: earliest, check.crcs: false, group.protocol: consumer}
    subscribe: [payments, mails]
    process: {takes: 1ms}
  stats:
    profile: librdkafka-2.0
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, group.protocol: consumer, auto.commit.interval.ms: 1000}
    subscribe: [payments, mails]
    process: {threads: 4, effect: charge, fails: [{record: shop/3, until: 3s}], on.error: skip}
faults:
  - {at: 1528ms, do: {crash: broker-1}, for: 853ms}
  - {at: 5827ms, do: {crash: broker-2}, for: 2680ms}
  - {at: 9544ms, do: {crash: broker-3}, for: 1096ms}
  - {when: {record.polled: {}}, do: {clock.drift: {node: billing, ppm: 402}}, for: 7367ms}
  - {at: 6000ms, do: {scale: {client: billing, instances: 2}}}
  - {at: 1453ms, do: {pause: controller()}, for: 12418ms}
  - {at: 6453ms, do: {isolate: controller()}, for: 7418ms}
expect: {}
