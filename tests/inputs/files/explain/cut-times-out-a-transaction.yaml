scenario: cut-times-out-a-transaction
title: Cut times out a transaction
seed: 46485180
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
clients:
  shop:
    instances: 2
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 8000}
    send:
      - {topic: orders, count: 54, every: 200ms, start: 1000ms, key: all, partition: 0}
      - {topic: orders, count: 15, every: 1ms, value: "order {n}", transaction: {records: 1}}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000, isolation.level: read_committed}
    subscribe: orders
    process: {threads: {count: 4, by: key}, effect: charge, commit: after}
faults:
  - {at: 9114ms, do: {shutdown: shop-1}}
  - {at: 5471ms, do: {cut: [broker-1, broker-2]}, for: 5983ms}
  - {at: 7271ms, do: {crash: broker-1}, for: 4070ms}
  - {at: 500ms, do: {cut: [shop-1, broker-1]}, for: 32218ms}
expect: {}
