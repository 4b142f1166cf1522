scenario: earlier-loss-advances-a-counter
title: Earlier loss advances a counter
seed: 39175918
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {linger.ms: 0, batch.size: 50B}
    send: {topic: orders, count: 42, every: 200ms, start: 5000ms, key: "customer-{n % 12}"}
  billing:
    profile: librdkafka-2.0
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 20ms, threads: {count: 4, by: key}, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: stored}
faults:
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 11}, do: lose}
  - {when: {message.delivered: {api: Produce, kind: response, to: shop}, nth: 4}, do: lose}
expect: {}
