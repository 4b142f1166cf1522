scenario: power-loss-after-a-log-restart
title: Power fails after a log was emptied and restarted at an offset
# Nothing of the new log has been synced yet.
seed: 3828385
cluster:
  brokers: 3
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    instances: 3
    producer: {linger.ms: 50}
    send:
      - {topic: orders, count: 33, every: 1000ms, partition: 0, size: 2KiB}
      - {topic: orders, count: 43, every: 1ms, start: 200ms, key: all}
faults:
  - {at: 100ms, do: {power-loss: {node: controller-1, keep: all}}, for: 3117ms}
  - {at: 18174ms, do: {power-loss: {node: broker-1, torn: {partition: orders/0, at: 59%}}}, for: 10811ms}
  - {when: {message.sent: {api: AlterPartition, kind: request}}, do: {power-loss: {node: broker-1}}, for: 4291ms}
expect: {}
