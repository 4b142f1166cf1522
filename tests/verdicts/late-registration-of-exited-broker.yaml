scenario: late-registration-of-exited-broker
title: A delayed registration from an exited process replaces that of the running broker
seed: 9501935
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {batch.size: 200B}
    send: {topic: orders, count: 26, every: 500ms, key: "customer-{n % 12}", value: "order {n}", wait: true}
  web:
    profile: librdkafka-2.0
    producer: {acks: 1, linger.ms: 50}
    send: {topic: orders, count: 196, every: 1ms, start: 200ms, key: all}
    on.failure: resend
faults:
  - {every: "exponential(2s)", to: 14701ms, do: {isolate: "leader(orders/0)"}}
  - {at: 2898ms, do: {power-loss: {node: broker-4, torn: {partition: orders/0, at: 79%}}}, for: 1387ms}
expect: {guarantee: none}
