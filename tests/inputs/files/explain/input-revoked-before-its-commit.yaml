scenario: input-revoked-before-its-commit
title: Input revoked before its commit
seed: 33756298
cluster:
  brokers: 4
  version: "4.2"
  config: {controlled.shutdown.enable: false, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[4, 1, 2], [1, 2, 3], [2, 3, 4]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send:
      - {topic: orders, count: 160, every: 50ms, partition: 2, value: "order {n}"}
      - {topic: orders, count: 24, every: 1ms, key: "{n}", size: 100B}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {takes: 1ms}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: auto, takes: 14ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 3006ms, do: {add-partitions: {topic: orders, to: 5}}}
  - {at: 1550ms, do: {cut: [broker-2, broker-3]}, for: 6216ms}
  - {at: 1550ms, do: {cut: [broker-2, broker-4]}, for: 6179ms}
  - {at: 2338ms, do: {crash: broker-2}, for: 1384ms}
  - {when: {message.sent: {api: TxnOffsetCommit, kind: response}}, do: {answer: NOT_COORDINATOR}}
expect: {}
