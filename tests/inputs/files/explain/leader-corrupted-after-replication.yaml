scenario: leader-corrupted-after-replication
title: Leader corrupted after replication
seed: 39895532
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 149, every: 100ms, start: 1000ms, key: "{n}"}
    on.failure: stop
  billing:
    consumer: {group.id: billing, fetch.min.bytes: 1KiB, partition.assignment.strategy: sticky, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms, effect: charge}
faults:
  - {when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 3}, do: {shutdown: "leader(orders/1)"}, for: 1383ms}
  - {at: 9708ms, do: {disk.corrupt: {node: broker-3, partition: orders/1, offset: 2}}}
expect: {}
