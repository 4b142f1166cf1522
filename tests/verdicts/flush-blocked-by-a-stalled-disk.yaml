scenario: flush-blocked-by-a-stalled-disk
title: The power fails while a stalled disk blocks a flush
cluster:
  brokers: 2
  config: {log.flush.scheduler.interval.ms: 500ms, log.initial.task.delay.ms: 0}
  topics:
    orders: {partitions: 2, replication.factor: 2}
clients:
  shop:
    send: {topic: orders, count: 2, size: 2KiB}
faults:
  - {at: 2.535s, do: {power-loss: {node: follower(orders/1)}}}
  - {at: 512ms, do: {disk.stall: broker-2}, for: ever}
expect: {}
