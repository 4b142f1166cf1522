scenario: rejected-long-after-the-abort
title: Rejected long after the abort
seed: 35953544
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 3, replication.factor: 3, replicas: [[4, 1, 2], [1, 2, 3], [2, 3, 4]]}
    mails: {partitions: 3, replicas: [[2], [3], [4]]}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 5000}
    send: {topic: orders, count: 16, every: 1000ms, start: 1000ms, key: "customer-{n % 12}", partition: 2, size: 100B, transaction: {end: never}}
    on.failure: alarm
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, auto.commit.interval.ms: 1000, isolation.level: read_committed}
    subscribe: [orders, payments]
    process: {takes: 1ms}
faults:
  - {when: {txn.opened: {role: leader}}, do: {isolate: shop}, for: 75000ms}
expect: {}
