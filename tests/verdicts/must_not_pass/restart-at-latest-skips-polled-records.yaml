# lost-effect 7, at-least-once violated; lost-effect 7
scenario: restart-at-latest-skips-polled-records
title: Restart at latest skips polled records
seed: 37091124
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {retries: 2}
    send: {topic: orders, count: 12, every: 50ms}
    on.failure: alarm
  billing:
    profile: librdkafka-1.8
    consumer: {group.id: billing, group.protocol: consumer}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: after}
faults:
  - {at: 467ms, do: {crash: billing}, for: 805ms}
expect: {lost-effect: 5}
