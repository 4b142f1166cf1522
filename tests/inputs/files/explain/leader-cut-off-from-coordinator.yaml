scenario: leader-cut-off-from-coordinator
title: Leader cut off from coordinator
seed: 25088809
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta, transaction.state.log.num.partitions: 1, transaction.state.log.min.isr: 1}
  network: {latency: "lognormal(p50=1ms, p99=50ms)"}
  topics:
    orders: {replication.factor: 3, replicas: [[2, 3, 1]], config: {compression.type: gzip}}
    payments: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]], config: {min.insync.replicas: 1}}
clients:
  shop:
    instances: 2
    producer: {transactional.id: shop-tx}
    send: {topic: payments, count: 160, every: 20ms, start: 1000ms, transaction: {records: 2}}
    on.restart: next
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk, isolation.level: read_committed}
    subscribe: payments
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments}, commit: {when: after, every: 5}}
faults:
  - {at: 1574ms, do: {cut: [broker-1, broker-2]}, for: 56931ms}
  - {at: 46874ms, do: {crash: broker-1}, for: 10027ms}
expect: {}
