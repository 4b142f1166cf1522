scenario: empty-batch-replicated
title: Empty batch replicated
seed: 23831345
cluster:
  brokers: 3
  config: {log.message.timestamp.type: LogAppendTime, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  disk: hdd
  topics:
    orders: {replication.factor: 3, config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
    payments: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 147, every: 100ms, start: 5000ms, key: "customer-{n % 12}"}
    on.restart: resend
  billing:
    consumer: {group.id: billing, max.partition.fetch.bytes: 1KiB, group.protocol: consumer, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 100ms, effect: charge}
faults:
  - {at: 12213ms, do: {crash: "follower(orders/0)"}, for: 13586ms}
  - {when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 6}, do: {answer: NOT_ENOUGH_REPLICAS}}
expect: {}
