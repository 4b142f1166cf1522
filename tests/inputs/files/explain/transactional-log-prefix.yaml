scenario: transactional-log-prefix
title: Transactional log prefix
seed: 21890979
cluster:
  brokers: 5
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  cpu: none
  topics:
    orders: {partitions: 2, replication.factor: 3, config: {compression.type: gzip}}
clients:
  shop:
    producer: {compression.type: gzip, transactional.id: shop-tx, transaction.timeout.ms: 8000, request.timeout.ms: 1500}
    send: {topic: orders, count: 80, every: 100ms, key: "customer-{n % 12}", size: 100B, transaction: {records: 50, abort: 1}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 20ms, threads: {count: 4, by: key}, effect: charge}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: latest, isolation.level: read_committed}
    subscribe: orders
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {effect: charge, commit: never}
faults:
  - {when: {txn.changed: {state: PrepareCommit}}, do: {power-loss: shop}, for: 200ms}
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {lose: {notice: silence}}}
  - {when: {message.sent: {api: Produce, kind: request}, nth: 2}, do: {lose: {notice: silence}}}
  - {at: 490ms, do: {reassign: {partition: orders/0, replicas: [5, 4, 2], throttle: 1MB/s}}}
expect: {}
