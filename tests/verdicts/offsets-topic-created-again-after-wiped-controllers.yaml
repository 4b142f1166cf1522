scenario: offsets-topic-created-again-after-wiped-controllers
title: Offsets topic created again after wiped controllers
seed: 10521692
cluster:
  brokers: 5
  controllers: {combined: 3}
  config: {log.message.timestamp.type: LogAppendTime, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[4, 5, 1], [5, 1, 2], [1, 2, 3], [2, 3, 4]]}
clients:
  shop:
    producer: {acks: all, partitioner.ignore.keys: true}
    send: {topic: orders, count: 26, every: 100ms, key: all, partition: 1, size: 100B}
    database: {orders: {write: outbox, relay.every: 1s, rollback: [shop/3]}}
    on.failure: alarm
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, group.protocol: consumer}
    subscribe: orders
    process: {takes: 1ms, threads: 4, effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: stored}
faults:
  - {at: 856ms, do: {power-loss: billing-4}}
  - {at: 10649ms, do: {start: billing-4}}
  - {at: 1610ms, do: {wipe: broker-2}}
  - {at: 1826ms, do: {crash: broker-1}, for: 10165ms}
  - {at: 1876ms, do: {wipe: broker-1}}
  - {at: 742ms, do: {power-loss: controller()}, for: 10137ms}
  - {at: 5742ms, do: {isolate: controller()}, for: 1402ms}
  - {at: 187ms, do: {reassign: {partition: orders/1, replicas: [1, 3, 2], throttle: 1MB/s}}}
expect: {guarantee: none}
