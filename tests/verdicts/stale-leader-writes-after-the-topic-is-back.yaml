scenario: stale-leader-writes-after-the-topic-is-back
title: An isolated leader writes to the old log after the topic was re-created
# The record is deleted with that log.
seed: 3771826
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    payments: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 134, every: 50ms, start: 200ms, key: "customer-{n % 12}", size: 2KiB}
faults:
  - {at: 5151ms, do: {delete-topic: orders}}
  - {at: 7846ms, do: {create-topic: {topic: orders}}}
  - {at: 1244ms, do: {cut: [broker-2, broker-3]}, for: 5541ms}
  - {at: 1244ms, do: {cut: [broker-2, broker-1]}, for: 6210ms}
  - {at: 3044ms, do: {isolate: broker-2}, for: 3124ms}
  - {at: 2321ms, do: {crash-at: {node: broker-3, operation: 2, applied: none}}, for: 9109ms}
expect: {guarantee: none}
