scenario: transactions-renumbered
title: Transactions renumbered
seed: 26069960
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}, {id: 4, rack: a}]
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 2, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {max.block.ms: 2000, transactional.id: shop-tx, transaction.timeout.ms: 6000}
    send:
      - {topic: orders, count: 160, every: 20ms, partition: 2, size: 100B, wait: true, transaction: {records: 10}}
      - {topic: orders, count: 28, every: 100ms, start: 200ms, key: "{n}", value: "order {n}", transaction: {records: 10}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, fetch.min.bytes: 1KiB, group.protocol: consumer, client.rack: a, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, threads: 4, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: after}
faults:
  - {when: {txn.begun: {}, nth: 2}, do: {power-loss: shop}, for: 4271ms}
expect: {}
