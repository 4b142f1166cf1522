scenario: state-log-below-minimum
title: State log below minimum
seed: 27912854
cluster:
  brokers: 2
  controllers: 3
  config: {replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 3, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2]]}
clients:
  shop:
    producer: {buffer.memory: 32KiB, transactional.id: shop-tx}
    send: {topic: orders, count: 160, every: 50ms, start: 5000ms, value: "order {n}", transaction: {records: 10}}
    on.failure: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: after}
  stats:
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest, fetch.max.wait.ms: 50, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms}
faults:
  - {when: {marker.appended: {role: leader}, nth: 2}, do: {shutdown: "coordinator(transaction shop-tx)"}, for: 10325ms}
  - {at: 12683ms, do: {power-loss: [controller(), standby(1)]}, for: 13212ms}
expect: {}
