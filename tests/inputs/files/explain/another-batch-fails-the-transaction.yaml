scenario: another-batch-fails-the-transaction
title: Another batch fails the transaction
seed: 26155548
cluster:
  brokers: 4
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1, transaction.abort.timed.out.transaction.cleanup.interval.ms: 500}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 4]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[3, 4, 1], [4, 1, 2]], config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
    mails: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {max.block.ms: 2000, request.timeout.ms: 1000, delivery.timeout.ms: 2000, transactional.id: shop-tx, transaction.timeout.ms: 7000}
    send: {topic: payments, count: 114, every: 100ms, start: 5000ms, key: all, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 100ms, threads: {count: 2, by: partition}, effect: charge}
faults:
  - {when: {txn.changed: {state: PrepareCommit}}, do: {shutdown: shop}, for: 200ms}
  - {at: 9837ms, do: {isolate: broker-3}, for: ever}
  - {at: 20159ms, do: {heal: all}}
  - {when: {record.polled: {}}, do: {power-loss: {node: "leader(payments/0)"}}, for: 4164ms}
expect: {}
