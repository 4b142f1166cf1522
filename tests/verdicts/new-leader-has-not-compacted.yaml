scenario: new-leader-has-not-compacted
title: A consumer reads a compacted log, and the next leader still has the older records
seed: 3080140
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
    payments: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 160, every: 20ms, key: "customer-{n % 12}", size: 100B}
  billing:
    profile: java-3.0
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: [orders, payments]
faults:
  - {at: 407ms, do: {crash: broker-1}, for: 2228ms}
  - {at: 6240ms, do: {crash: broker-2}, for: 812ms}
  - {at: 7228ms, do: {crash: broker-3}, for: 993ms}
  - {at: 1072ms, do: {isolate: any(broker)}, for: ever}
  - {at: 2820ms, do: {heal: all}}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {guarantee: none}
