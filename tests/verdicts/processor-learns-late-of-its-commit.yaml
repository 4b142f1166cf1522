scenario: processor-learns-late-of-its-commit
title: A processor pauses during its commit, and another one continues
# The output is in order, although the first processor reports its records last.
seed: 19
duration: 30min
cluster:
  brokers: 3
  config: {default.replication.factor: 3, group.initial.rebalance.delay.ms: 200ms, metadata.max.idle.interval.ms: 1min, min.insync.replicas: 2, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}
  topics:
    events: {partitions: 1}
    output: {partitions: 1}
clients:
  producer:
    producer: {acks: all, transactional.id: producer}
    send:
      topic: events
      count: 5
      every: 100ms
      start: 2s
      key: "key-{n % 4}"
      transaction: {records: 4}
  consumer:
    instances: 2
    consumer: {auto.offset.reset: earliest, group.id: app, isolation.level: read_committed}
    subscribe: events
    process: {takes: 10ms, effect: work, commit: after}
  processor:
    instances: 2
    producer: {acks: all, transactional.id: processor}
    consumer: {auto.offset.reset: earliest, group.id: processor, isolation.level: read_committed}
    subscribe: events
    process: {takes: 10ms, emit: output, commit: in-transaction}
faults:
  - {when: {txn.changed: {node: broker-3}, nth: 9}, do: {pause: processor-1}, for: 48s}
expect:
  order-key: 0
