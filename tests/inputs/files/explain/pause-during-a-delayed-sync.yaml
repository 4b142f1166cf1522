scenario: pause-during-a-delayed-sync
title: Pause during a delayed sync
seed: 44834782
cluster:
  brokers: 1
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]], config: {segment.bytes: 1KiB}}
clients:
  shop:
    producer: {compression.type: gzip, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 149, every: 50ms, start: 1000ms, key: all, partition: 1}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {at: 3316ms, do: {pause: billing}}
  - {when: {message.sent: {api: SyncGroup, kind: request, from: billing}}, do: {delay: 10618ms}}
expect: {}
