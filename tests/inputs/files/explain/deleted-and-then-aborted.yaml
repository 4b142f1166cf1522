scenario: deleted-and-then-aborted
title: Deleted and then aborted
seed: 32832384
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, compression.type: zstd, transactional.id: shop-tx}
    send:
      - {topic: orders, count: 126, start: 200ms, key: "customer-{n % 12}", partition: 0, value: "order {n}", transaction: {records: 3, end: never}}
      - {topic: orders, count: 50, rate: 500/s, key: all, size: 100B, transaction: {records: 2}}
  billing:
    profile: java-3.0
    instances: 3
    consumer: {group.id: billing, fetch.min.bytes: 1KiB, group.instance.id: desk, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {threads: 4, effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}, nth: 3}, do: {delay: 31s}}
expect: {}
