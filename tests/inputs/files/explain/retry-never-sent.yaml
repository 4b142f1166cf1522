scenario: retry-never-sent
title: Retry never sent
seed: 26547000
cluster:
  brokers: 2
  controllers: 2
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2"}
  disk: none
  topics:
    orders: {partitions: 3, replication.factor: 2, config: {unclean.leader.election.enable: true}}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 29, every: 500ms, key: all, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 1ms}
faults:
  - {when: {message.sent: {api: Heartbeat, kind: response, to: billing}}, do: {one.of: [{crash: broker-1}, {pause: billing}]}, for: 7649ms}
  - {when: {message.sent: {api: OffsetFetch, kind: response}}, do: {pause: broker-2}, for: 9931ms}
  - {at: 7129ms, do: {clock.skew: {node: shop, by: -8s}}, for: 1319ms}
  - {at: 11559ms, do: {shutdown: standby(1)}, for: 14257ms}
expect: {}
