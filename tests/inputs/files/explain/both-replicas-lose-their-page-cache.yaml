scenario: both-replicas-lose-their-page-cache
title: Both replicas lose their page cache
seed: 38643018
cluster:
  brokers: 2
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]]}
    payments: {partitions: 3, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1]]}
clients:
  shop:
    send: {topic: payments, count: 10, every: 500ms, partition: 1, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: {when: before, every: record}}
  mailer:
    consumer: {group.id: mailer, max.poll.interval.ms: 5000}
    subscribe: payments
    process: {effect: charge, commit: {when: after, async: true}}
  stats:
    instances: 4
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, session.timeout.ms: 10s}
    subscribe: payments
faults:
  - {at: 1792ms, do: {power-loss: {node: broker-2, torn: {partition: payments/1, at: 42%}}}, for: 1603ms}
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 3}, do: {power-loss: {node: any(broker)}}, for: 9216ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 4}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
