scenario: moved-partition
title: A partition moves
seed: 20452835
cluster:
  brokers: 4
  config: {log.segment.bytes: 2KiB, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: hdd
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[4, 1, 2], [1, 2, 3], [2, 3, 4], [3, 4, 1]]}
clients:
  shop:
    producer: {max.block.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 80, every: 100ms, key: "customer-{n % 12}", size: 100B}
  web:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 47, every: 1000ms, partition: 1}
  billing:
    consumer: {group.id: billing, max.poll.records: 10, max.poll.interval.ms: 5000, auto.commit.interval.ms: 1000}
    subscribe: orders
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 38}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 2638ms, do: {power-loss: {node: broker-4, torn: {partition: orders/3, at: 8%}}}, for: 7762ms}
  - {at: 6695ms, do: {reassign: {partition: orders/3, replicas: [4, 3, 2], throttle: 20KB/s}}}
expect: {}
