scenario: controller-is-down-during-a-wait
title: Controller is down during a wait
seed: 27438298
cluster:
  brokers: 3
  config: {message.max.bytes: 1000B, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {partitions: 3}
clients:
  shop:
    producer: {retry.backoff.ms: 10, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 31, every: 50ms, start: 200ms, key: all, size: 100B}
    on.failure: ignore
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 5ms, threads: {count: 2, by: partition}}
faults:
  - {at: 549ms, do: {crash-at: {node: broker-1, operation: 1, applied: part}}, for: 6010ms}
  - {at: 1331ms, do: {shutdown: controller-1}, for: 2776ms}
  - {at: 500ms, do: {set-config: {topic: orders, config: {min.insync.replicas: 1}}}}
expect: {}
