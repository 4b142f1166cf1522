scenario: connection-hangs-past-the-election
title: Connection hangs past the election
seed: 22929789
cluster:
  brokers: 2
  config: {offsets.topic.segment.bytes: 1KiB, log.cleaner.backoff.ms: 500, log.cleaner.min.cleanable.ratio: 0.1, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
    payments: {replication.factor: 2, replicas: [[1, 2]]}
    mails: {replication.factor: 2}
clients:
  shop:
    instances: 3
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 28, every: 500ms, key: "customer-{n % 12}", size: 100B}
    on.failure: alarm
  web:
    instances: 3
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 6, every: 1000ms, start: 1000ms}
  billing:
    instances: 4
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky}
    subscribe: mails
faults:
  - {at: 0ms, do: {create-topic: {topic: new-1, partitions: 3}}}
  - {at: 10ms, do: {power-loss: {node: any(broker), keep: all}}, for: 200ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop-1}, nth: 18}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
