scenario: other-set-loses-other-records
title: Other set loses other records
seed: 26883692
cluster:
  brokers: 2
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  disk: hdd
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 1]]}
clients:
  shop:
    producer: {acks: all, compression.type: gzip}
    send: {topic: orders, count: 30, every: 200ms, key: all, partition: 0, size: 100B}
    on.failure: stop
    on.restart: resend
  web:
    profile: librdkafka-2.0
    producer: {acks: 1}
    send: {topic: orders, count: 43, every: 100ms, start: 1000ms, size: 100B}
  app:
    producer: {acks: 1, max.block.ms: 2000}
    send: {topic: orders, count: 354, start: 200ms, size: 100B}
    on.restart: again
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
  mailer:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 5ms}
faults:
  - {at: 963ms, do: {cut: [broker-1, broker-2]}, for: 6151ms}
  - {at: 2763ms, do: {power-loss: broker-1}, for: 4195ms}
  - {at: 3894ms, do: {power-loss: {node: broker-2, torn: {partition: orders/0, at: 57%}}}, for: 663ms}
expect: {}
