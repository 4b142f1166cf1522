scenario: shutdown-aborts-first
title: Shutdown aborts first
seed: 36198275
cluster:
  brokers: 1
  features: {transaction.version: 1}
  config: {compression.type: zstd, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transaction.state.log.segment.bytes: 2KiB}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
    payments: {partitions: 3, replicas: [[1], [1], [1]]}
    mails: {partitions: 3, replicas: [[1], [1], [1]], config: {compression.type: gzip}}
clients:
  shop:
    instances: 3
    producer: {linger.ms: 0, transactional.id: shop-tx, transaction.timeout.ms: 8000}
    send: {topic: mails, count: 107, every: 50ms, key: "{n}", value: "order {n}", wait: true, transaction: {records: 2, abort: 1}}
  billing:
    consumer: {group.id: billing, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: [orders, payments]
faults:
  - {when: {txn.changed: {state: Ongoing}, nth: 6}, do: {shutdown: shop-1}, for: 47914ms}
expect: {}
