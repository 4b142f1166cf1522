scenario: late-marker-is-harmless
title: Late marker is harmless
seed: 25591432
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  disk: none
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    instances: 2
    producer: {batch.size: 200B, transactional.id: shop-tx}
    send: {topic: orders, count: 314, every: 1ms, size: 100B, transaction: {records: 10}}
    on.failure: stop
    on.restart: resend
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: cooperative-sticky, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: orders
    process: {sink: {sqlite: payments}, fails: [{record: shop-1/7, until: 6s}], on.error: park-key}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: sticky, isolation.level: read_committed}
    assign: [orders/0]
  stats:
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: [orders, payments]
    process: {sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 31s}}
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {lose: {notice: silence}}}
expect: {}
