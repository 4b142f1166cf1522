scenario: other-records-are-skipped-without-faults
title: Other records are skipped without faults
seed: 22973400
cluster:
  brokers: 3
  controllers: 3
  config: {offsets.topic.num.partitions: 1, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 160, every: 20ms, partition: 1}
  web:
    producer: {acks: 1, delivery.timeout.ms: 40s}
    send: {topic: orders, count: 24, start: 5000ms, key: "{n}", value: "order {n}"}
    database: {orders: {write: queue-first}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
    process: {takes: 100ms, threads: {count: 4, by: key}, effect: charge, commit: {when: before, every: record}}
  stats:
    consumer: {group.id: stats}
    subscribe: orders
faults:
  - {at: 2676ms, do: {delete-topic: orders}}
  - {at: 8867ms, do: {create-topic: {topic: orders}}}
  - {at: 2351ms, do: {isolate: standby(1)}, for: 12942ms}
  - {at: 1990ms, do: {reassign: {partition: orders/1, replicas: [3], throttle: 20KB/s}}}
  - {at: 1996ms, do: {crash: "leader(orders/1)"}, for: 4634ms}
expect: {}
