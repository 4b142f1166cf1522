scenario: late-commit-while-another-coordinator-starts
title: A commit from a closed connection is stored after a newer one
# Meanwhile, its broker becomes the coordinator of another partition.
seed: 3770049
cluster:
  brokers: 3
  config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replicas: [[1], [2], [3], [1]]}
clients:
  shop:
    producer: {compression.type: lz4}
    send:
      - {topic: orders, count: 37, every: 1000ms, key: "{n}", size: 2KiB}
      - {topic: orders, count: 284, every: 1ms, start: 1000ms, key: "{n}"}
    database: {orders: {write: outbox}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 20ms, effect: charge, commit: {when: after, async: true}}
faults:
  - {at: 16011ms, do: {crash: broker-3}, for: 22455ms}
  - {at: 16061ms, do: {wipe: broker-3}}
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 6}, do: lose}
expect: {guarantee: none}
