scenario: retention-during-commit
title: Retention overtakes a blocked consumer
seed: 21570973
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
    payments: {partitions: 4, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, retries: 0}
    send: {topic: payments, count: 160, every: 20ms, key: "{n}", size: 2KiB}
  web:
    send: {topic: orders, count: 27, every: 1000ms, start: 5000ms}
  app:
    producer: {enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: payments, count: 1, every: 1000ms, key: all, size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    assign: [payments/0, payments/1]
    process: {takes: "uniform(1ms, 50ms)", threads: {count: 4, by: key}, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: {when: stored, rescan: true}}
faults:
  - {at: 885ms, do: {isolate: broker-1}, for: ever}
  - {at: 8244ms, do: {heal: all}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
