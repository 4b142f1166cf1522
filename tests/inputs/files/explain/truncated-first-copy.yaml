scenario: truncated-first-copy
title: A retried record is redelivered after a consumer crash
seed: 28851658
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 254, rate: 500/s, partition: 2, value: "order {n}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 20ms, commit: {when: after, every: 5}}
faults:
  - {at: 191ms, do: {disk.error: {node: broker-3, nth: 1, operation: read}}, for: 9803ms}
  - {when: {record.processed: {}, nth: 6}, do: {crash: "owner(orders/2, billing)"}, for: 3558ms}
  - {at: 196ms, do: {crash: broker-1}, for: 3938ms}
  - {at: 246ms, do: {wipe: broker-1}}
expect: {}
