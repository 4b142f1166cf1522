scenario: deleted-after-a-poll-and-a-crash
title: Retention deletes a record that was polled before a crash
seed: 1676
cluster:
  brokers: 3
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {linger.ms: 50}
    send: {topic: orders, count: 54, every: 200ms, key: all, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk}
    subscribe: orders
    process: {takes: 100ms, effect: charge}
faults:
  - {when: {record.processed: {}, nth: 6}, do: {crash: "owner(orders/2, billing)"}, for: 10227ms}
  - {at: 11032ms, do: {pause: "follower(orders/2)"}, for: 10ms}
  - {at: 9458ms, do: {pause: shop}, for: 52799ms}
expect: {guarantee: none}
