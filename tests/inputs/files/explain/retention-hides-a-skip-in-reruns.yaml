scenario: retention-hides-a-skip-in-reruns
title: Retention hides a skip in reruns
seed: 25599985
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, offsets.topic.num.partitions: 2}
  disk: hdd
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 237, every: 10ms, start: 1000ms, key: "{n}", size: 100B}
  billing:
    instances: 3
    consumer: {group.id: billing, group.instance.id: desk}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: {when: after, every: 5}}
faults:
  - {every: "3s", to: 9010ms, do: {crash: controller-1}, for: 46861ms}
  - {at: 2349ms, do: {power-loss: {node: "follower(orders/0)"}}, for: 16162ms}
  - {at: 1441ms, do: {cut: ["leader(orders/0)", "follower(orders/0, 1)"]}, for: 55531ms}
  - {at: 46741ms, do: {crash: "leader(orders/0)"}, for: 19274ms}
expect: {}
