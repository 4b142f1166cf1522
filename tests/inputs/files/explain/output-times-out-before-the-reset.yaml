scenario: output-times-out-before-the-reset
title: Output times out before the reset
seed: 32819117
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.state.log.segment.bytes: 2KiB}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 160, every: 20ms, key: all, partition: 0}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, partition.assignment.strategy: sticky, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, effect: charge}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 7000}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 28ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 572ms, do: {crash-at: {node: "follower(orders/0, 1)", operation: 6, applied: none}}, for: 41469ms}
  - {when: {txn.ending: {}}, do: {shutdown: pipeline}, for: 9775ms}
  - {at: 2359ms, do: {pause: controller-1}}
expect: {}
