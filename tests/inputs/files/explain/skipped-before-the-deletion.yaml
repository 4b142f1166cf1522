scenario: skipped-before-the-deletion
title: Skipped before the deletion
seed: 25353573
cluster:
  brokers: 3
  config: {log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, partitioner.ignore.keys: true, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 16, every: 500ms, start: 200ms, key: all, partition: 0, size: 100B}
  billing:
    profile: java-3.0
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: check-first}, fails: [{record: shop/5, until: 9s}], on.error: skip}
faults:
  - {at: 2967ms, do: {crash-at: {node: broker-1, operation: 5, applied: part}}, for: 15659ms}
  - {when: {message.sent: {api: AlterPartition, kind: request}}, do: {crash: broker-3}, for: 1304ms}
  - {at: 12899ms, do: {delete-topic: orders}}
  - {at: 17299ms, do: {create-topic: {topic: orders}}}
expect: {}
