scenario: coordinator-moves-during-the-audit
title: Coordinator moves during the audit
seed: 10436994
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, log.flush.interval.messages: 1, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3"}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {linger.ms: 50}
    send: {topic: orders, count: 52, every: 200ms, partition: 1}
    on.restart: resend
  web:
    send: {topic: orders, count: 32, every: 100ms, start: 1000ms, value: "order {n}"}
    database: {orders: {write: queue-first}}
    on.failure: alarm
  billing:
    consumer: {group.id: billing}
    subscribe: orders
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 10, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)"}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, auto.commit.interval.ms: 1000}
    subscribe: orders
faults:
  - {when: {record.processed: {}, nth: 2}, do: {scale: {client: billing, instances: 0}}}
  - {when: {message.delivered: {api: OffsetCommit, kind: request}}, do: {power-loss: {node: controller-1}}, for: 4657ms}
expect: {}
