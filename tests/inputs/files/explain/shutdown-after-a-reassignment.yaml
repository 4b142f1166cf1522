scenario: shutdown-after-a-reassignment
title: Shutdown after a reassignment
seed: 31055720
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 4, 1]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4]]}
    mails: {partitions: 4, replication.factor: 3, replicas: [[4, 1, 2], [1, 2, 3], [2, 3, 4], [3, 4, 1]]}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {acks: 1}
    send: {topic: mails, count: 160, every: 50ms, start: 5000ms, key: "customer-{n % 12}", size: 2KiB}
  web:
    producer: {acks: 1, retries: 0}
    send: {topic: payments, count: 22, every: 1ms, start: 1000ms, size: 2KiB}
    on.failure: alarm
  app:
    instances: 2
    producer: {acks: all}
    send: {topic: payments, count: 32, every: 100ms, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    subscribe: [mails, orders]
    process: {takes: 20ms}
faults:
  - {at: 7452ms, do: {cut: [broker-2, broker-3]}, for: 10619ms}
  - {at: 7452ms, do: {cut: [broker-2, broker-4]}, for: 11212ms}
  - {at: 7992ms, do: {shutdown: broker-2}, for: 10ms}
  - {at: 7626ms, do: {reassign: {partition: mails/2, replicas: [3, 4], throttle: 1MB/s}}}
expect: {}
