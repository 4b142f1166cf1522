scenario: aborted-input-is-read-again-later
title: Aborted input is read again later
seed: 10373930
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 2}
    results: {partitions: 2, replication.factor: 2}
clients:
  shop:
    send: {topic: orders, count: 114, every: 100ms, start: 200ms, partition: 1}
  billing:
    consumer: {group.id: billing}
    assign: [orders/0]
    process: {takes: "uniform(1ms, 50ms)", sink: {sqlite: payments, inbox: insert-first}, commit: never}
  mailer:
    profile: librdkafka-1.8
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.instance.id: desk}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: auto, on.abort: continue}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {record.sent: {node: shop}, nth: 7}, do: {crash: shop}, for: 1321ms}
  - {at: 1ms, do: {pause: broker-2}, for: 42923ms}
  - {when: {offsets.committed: {}}, do: {disk.full: {node: broker-1}}}
  - {at: 4379ms, do: {reassign: {partition: orders/1, replicas: [2]}}}
expect: {guarantee: none}
