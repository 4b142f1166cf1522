scenario: expired-without-a-failed-attempt
title: Expired without a failed attempt
seed: 31440799
cluster:
  brokers: 2
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: none
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
clients:
  shop:
    producer: {retries: 0}
    send:
      - {topic: orders, count: 37, every: 1ms, size: 2KiB}
      - {topic: orders, count: 6, every: 1000ms, start: 200ms, key: "customer-{n % 12}"}
    database: {orders: {write: queue-first}}
    on.failure: resend
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, group.protocol: consumer}
    subscribe: orders
    process: {takes: 20ms, commit: {when: before, every: record}}
faults:
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}}, do: {answer: NOT_ENOUGH_REPLICAS}}
  - {at: 31ms, do: {pause: shop}}
  - {at: 1ms, do: {add-partitions: {topic: orders, to: 3}}}
  - {at: 2min, do: {clock.forward: {by: 8d, over: 31min}}}
duration: 40min
expect: {}
