scenario: duplicate-in-a-long-run
title: Duplicate in a long run
seed: 38517701
cluster:
  brokers: 1
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2}
clients:
  shop:
    send: {topic: orders, count: 34, every: 200ms, key: "customer-{n % 12}"}
    on.restart: again
  billing:
    profile: librdkafka-1.8
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments, inbox: check-first}}
faults:
  - {when: {message.delivered: {api: SyncGroup, kind: response, to: billing-1}}, do: {lose: {notice: silence}}}
  - {when: {record.sent: {node: shop}, nth: 3}, do: {crash: shop}, for: 522ms}
  - {at: 10881ms, do: {isolate: "coordinator(group billing)"}, for: 8926ms}
  - {at: 2min, do: {clock.forward: {by: 8d, over: 31min}}}
duration: 40min
expect: {}
