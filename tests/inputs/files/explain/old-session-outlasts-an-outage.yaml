scenario: old-session-outlasts-an-outage
title: Old session outlasts an outage
seed: 39697295
cluster:
  brokers: 1
  controllers: 3
  config: {log.flush.interval.messages: 1, offsets.topic.num.partitions: 1}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4}
    payments: {partitions: 3}
clients:
  shop:
    producer: {acks: 1, enable.idempotence: false, max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 179, every: 1ms, key: "{n}", size: 100B}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {sink: {sqlite: payments}, commit: {when: after, every: record}}
faults:
  - {at: 47ms, do: {shutdown: broker-1}, for: 952ms}
  - {when: {message.delivered: {api: SyncGroup, kind: response, to: billing}}, do: lose}
  - {at: 39ms, do: {shutdown: controller()}, for: 9537ms}
  - {at: 5039ms, do: {isolate: controller()}, for: 4537ms}
expect: {}
