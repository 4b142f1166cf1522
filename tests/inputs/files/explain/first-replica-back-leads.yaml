scenario: first-replica-back-leads
title: First replica back leads
seed: 35592175
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2}
  disk: none
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    send: {topic: orders, count: 55, every: 200ms, key: "customer-{n % 12}", size: 100B}
faults:
  - {at: 2604ms, do: {shutdown: broker-1}, for: 2350ms}
  - {at: 6716ms, do: {shutdown: broker-2}, for: 1339ms}
  - {at: 8150ms, do: {shutdown: broker-3}, for: 1375ms}
expect: {}
