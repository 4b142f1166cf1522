scenario: aborted-results-with-old-protocol
title: Aborted results with old protocol
seed: 42262230
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000, transactional.id: shop-tx}
    send:
      - {topic: orders, count: 149, every: 100ms, partition: 0, size: 100B, transaction: {records: 10}}
      - {topic: orders, count: 49, every: 10ms, size: 2KiB, transaction: {records: 1}}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: {when: after, upto: highest}}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 60ms, abort: 2}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 2823ms, do: {cut: [broker-3, broker-1]}, for: 11814ms}
  - {at: 3460ms, do: {crash: broker-3}, for: 12442ms}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {answer: NOT_LEADER_OR_FOLLOWER}}
expect: {}
