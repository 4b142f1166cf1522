scenario: former-owner-finishes-a-compacted-record
title: A paused member finishes records that compaction has removed
seed: 1000373
cluster:
  brokers: 4
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 1], [4, 1, 2], [1, 2, 3]]}
    payments: {partitions: 3, replication.factor: 3}
    mails: {replication.factor: 3, replicas: [[2, 3, 4]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
clients:
  shop:
    producer: {acks: 0, metadata.max.age.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: mails, count: 50, every: 200ms, key: all, partition: 0}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [mails/0]
    process: {takes: 20ms, commit: after}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: mails
    process: {takes: 5ms, threads: {count: 4, by: key}, effect: charge, fails: [{record: shop/1, until: 19s}], on.error: park-key, commit: {when: after, upto: highest}}
  stats:
    profile: java-3.0
    consumer: {group.id: stats, auto.offset.reset: latest, group.instance.id: desk}
    subscribe: mails
    process: {takes: 500ms, threads: 4, fails: [{record: shop/4, until: 20s}], on.error: park-key, commit: {when: after, upto: highest}}
faults:
  - {at: 3813ms, do: {cut: [broker-2, broker-3]}, for: 473ms}
  - {at: 4113ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-4, by: 1807ms}}, for: 1907ms}
  - {at: 4113ms, do: {elect: {partition: mails/0, leader: broker-3}}}
  - {at: 4236ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}, for: 2990ms}
  - {at: 4236ms, do: {elect: {partition: mails/0}}}
  - {at: 8351ms, do: {slow: {between: [broker-4, controller-1], bandwidth: 50KB/s}}, for: 2946ms}
  - {when: {record.processed: {}, nth: 5}, do: {pause: "owner(mails/0, mailer)"}, for: 56925ms}
expect: {guarantee: none}
