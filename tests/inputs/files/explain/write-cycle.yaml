scenario: write-cycle
title: Two transactions interleave
seed: 23329526
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2}
  disk: hdd
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    instances: 3
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 2000, request.timeout.ms: 1500}
    send:
      - {topic: orders, count: 12, every: 1ms, start: 5000ms, partition: 1, wait: true}
      - {topic: orders, count: 292, key: "customer-{n % 12}", transaction: {records: 3}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: after}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: lose}
  - {at: 5005ms, do: {reassign: {partition: orders/1, replicas: [3, 1, 2], throttle: 1MB/s}}}
expect: {}
