scenario: restart-ends-a-stall
title: Restart ends a stall
seed: 49383168
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replicas: [[1], [1]]}
clients:
  shop:
    producer: {partitioner.ignore.keys: true}
    send: {topic: orders, count: 1, rate: 500/s, key: all, partition: 0, size: 2KiB}
  web:
    profile: java-3.0
    producer: {metadata.max.age.ms: 2000}
    send: {topic: orders, count: 111, every: 1ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 20ms, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {at: 7306ms, do: {shutdown: "coordinator(group billing)"}, for: 3835ms}
  - {at: 0ms, do: {crash: broker-1}, for: 1640ms}
  - {at: 50ms, do: {wipe: broker-1}}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
