scenario: parked-during-a-rebalance
title: Parked during a rebalance
seed: 31015787
cluster:
  brokers: 5
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4}
clients:
  shop:
    send: {topic: orders, count: 83, every: 100ms, start: 200ms, value: "order {n}"}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, fails: [{record: shop/2, until: 17s}], on.error: park-key, commit: after}
faults:
  - {when: {batch.acknowledged: {}}, do: {partition: [[broker-3], [controller-1, broker-1, broker-2, broker-4, broker-5]]}, for: 4153ms}
expect: {}
