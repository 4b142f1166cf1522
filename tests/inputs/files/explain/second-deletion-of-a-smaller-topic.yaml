scenario: second-deletion-of-a-smaller-topic
title: Second deletion of a smaller topic
seed: 34433259
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, linger.ms: 50}
    send: {topic: orders, count: 63, every: 200ms, start: 1000ms, key: "customer-{n % 12}"}
faults:
  - {at: 6606ms, do: {cut: ["leader(orders/1)", "follower(orders/1, 1)"]}, for: 2546ms}
  - {at: 7068ms, do: {shutdown: "leader(orders/1)"}, for: 29653ms}
  - {at: 7242ms, do: {delete-topic: orders}}
  - {at: 7009ms, do: {delete-topic: orders}}
expect: {}
