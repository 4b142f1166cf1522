scenario: commit-behind-a-metadata-request
title: Commit behind a metadata request
seed: 38045244
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1}
  topics:
    orders: {replicas: [[2]]}
clients:
  shop:
    producer: {acks: all, transactional.id: shop-tx}
    send: {topic: orders, count: 28, every: 1ms}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 0ms, do: {hold: {api: Produce, kind: request, from: shop}}, for: 551ms}
  - {when: {txn.changed: {state: Ongoing}}, do: {isolate: "coordinator(transaction shop-tx)"}, for: 75000ms}
expect: {}
