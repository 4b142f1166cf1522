scenario: other-faults-lose-other-records
title: Other faults lose other records
seed: 28028356
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]], config: {compression.type: gzip}}
clients:
  shop:
    producer: {acks: 1, retry.backoff.ms: 10, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 20ms, start: 1000ms, key: "customer-{n % 12}", partition: 0}
faults:
  - {at: 2080ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-3, by: 1718ms}}, for: 1818ms}
  - {at: 2080ms, do: {elect: {partition: orders/0, leader: broker-2}}}
  - {at: 2425ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 4600ms}
  - {at: 2425ms, do: {elect: {partition: orders/0}}}
  - {at: 1625ms, do: {cut: [broker-1, broker-2]}, for: 6470ms}
  - {at: 3425ms, do: {power-loss: broker-1}, for: 3361ms}
  - {at: 2298ms, do: {pause: broker-3}, for: ever}
expect: {}
