scenario: upstream-commits-outside-its-transaction
title: Upstream commits outside its transaction
seed: 24990575
cluster:
  brokers: 3
  version: "4.2"
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
  topics:
    orders: {replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    profile: librdkafka-1.8
    instances: 3
    producer: {acks: 0}
    send: {topic: orders, count: 160, every: 20ms, partition: 0, value: "order {n}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: {when: after, upto: highest}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms, sink: {sqlite: payments}}
  stats:
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: after, takes: 28ms, abort: 1}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {lose: {notice: silence}}}
expect: {}
