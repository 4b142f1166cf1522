scenario: follower-starts-over-at-the-log-start
title: A follower returns after retention has deleted everything it had
seed: 10908
cluster:
  brokers: 2
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0}
  disk: none
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
clients:
  shop:
    instances: 2
    producer: {compression.type: zstd}
    send: {topic: orders, count: 160, every: 20ms, start: 1000ms, key: "customer-{n % 12}"}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 2638ms, do: {cut: [broker-1, broker-2]}, for: 4036ms}
  - {at: 3058ms, do: {crash: broker-1}, for: 9668ms}
expect: {guarantee: none}
