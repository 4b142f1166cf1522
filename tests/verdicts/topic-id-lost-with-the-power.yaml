scenario: topic-id-lost-with-the-power
title: A power loss takes partition.metadata, so the broker deletes the log as a stray
seed: 1002033
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {retries: 0}
    send: {topic: orders, count: 7, every: 1ms, wait: true}
    on.restart: resend
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, threads: {count: 2, by: partition}, commit: never}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.max.wait.ms: 50, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 1ms, threads: 4, commit: after}
faults:
  - {at: 9954ms, do: {power-loss: "coordinator(group mailer)"}, for: 10ms}
  - {at: 5ms, do: {disk.stall: {node: broker-2}}, for: 17324ms}
  - {at: 2ms, do: {clock.drift: {node: broker-1, ppm: -752}}, for: 1988ms}
expect: {}
