scenario: shorter-timeout-moves-the-stall
title: Shorter timeout moves the stall
seed: 28208114
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {delivery.timeout.ms: 40s}
    send: {topic: orders, count: 34, every: 100ms, start: 200ms, key: all, partition: 0, wait: true}
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: "uniform(1ms, 50ms)", effect: charge}
faults:
  - {at: 10ms, do: {crash: shop}, for: 3469ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 20}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 2006ms, do: {cut: [broker-2, broker-3]}, for: 5516ms}
  - {at: 2006ms, do: {cut: [broker-2, broker-1]}, for: 5561ms}
  - {at: 3806ms, do: {power-loss: broker-2}, for: 7238ms}
expect: {}
