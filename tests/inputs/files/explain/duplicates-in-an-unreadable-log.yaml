scenario: duplicates-in-an-unreadable-log
title: Duplicates in an unreadable log
seed: 38333989
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replicas: [[1], [2]]}
clients:
  shop:
    producer: {acks: all, enable.idempotence: false}
    send:
      - {topic: orders, count: 2, every: 100ms, partition: 0, value: "order {n}", wait: true}
      - {topic: orders, count: 324, every: 1ms, key: "customer-{n % 12}"}
    on.failure: stop
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    subscribe: orders
faults:
  - {after: {record.polled: {}, by: 5000ms}, do: {isolate: broker-1}, for: ever}
  - {when: {message.delivered: {api: Metadata, kind: request, from: shop}}, do: {lose: {notice: silence}}}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}}, do: lose}
expect: {}
