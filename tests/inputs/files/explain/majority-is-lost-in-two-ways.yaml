scenario: majority-is-lost-in-two-ways
title: Majority is lost in two ways
seed: 20013609
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    payments: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: payments, count: 94, every: 100ms, size: 100B}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 8}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {when: {hw.advanced: {}, nth: 40}, do: {slow: {between: [controller(), broker-1], latency: 300ms}}, for: 200ms}
  - {at: 1910ms, do: {power-loss: {node: broker-1, torn: {partition: payments/0, at: 16%}}}, for: 4997ms}
  - {at: 2010ms, do: {shutdown: controller()}, for: 11853ms}
  - {at: 7010ms, do: {isolate: controller()}, for: 6853ms}
expect: {}
