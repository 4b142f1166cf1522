scenario: first-write-after-the-topic-is-deleted
title: An isolated broker acknowledges the first records of a partition whose topic is deleted
# They belong to the deleted topic, not to its successor.
seed: 3765933
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  disk: nvme
  topics:
    orders: {partitions: 3}
clients:
  shop:
    instances: 3
    send:
      - {topic: orders, count: 6, every: 500ms, size: 100B}
      - {topic: orders, count: 38, every: 1000ms, key: "customer-{n % 12}", value: "order {n}"}
faults:
  - {when: {batch.acknowledged: {}}, do: {isolate: "leader(orders/2)"}, for: 9716ms}
  - {at: 846ms, do: {delete-topic: orders}}
  - {at: 9677ms, do: {create-topic: {topic: orders}}}
expect: {guarantee: none}
