# seeds 1..20
scenario: let-go-and-then-the-power-fails
title: Logs that begin later lose their power, and one its disk
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, log.flush.start.offset.checkpoint.interval.ms: 500}
  topics:
    orders: {partitions: 2, replication.factor: 3, config: {segment.bytes: 2KiB, retention.bytes: 4KiB, file.delete.delay.ms: 1s}}
clients:
  shop:
    producer: {acks: all, batch.size: 1KiB}
    send: {topic: orders, count: 800, every: 10ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {takes: 1ms, commit: after, effect: charge}
faults:
  - {at: 3s, do: {delete-records: {partition: orders/0, before: 40}}}
  - {at: 4s, do: {power-loss: {node: broker-1, keep: by-seed}}, for: 1s}
  - {at: 6s, do: {crash: broker-2}, for: ever}
  - {at: 7s, do: {wipe: broker-2}}
  - {at: 7100ms, do: {start: broker-2}}
expect: {guarantee: none, acked: 800, lost-acked: 0, reaches: [log.start.advanced]}
