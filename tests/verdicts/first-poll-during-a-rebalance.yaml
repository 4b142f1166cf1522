scenario: first-poll-during-a-rebalance
title: First poll during a rebalance
seed: 10519601
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, controlled.shutdown.enable: false, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 2, metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: 0}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 160, every: 20ms, value: "order {n}"}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx, request.timeout.ms: 1500}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 15ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 735ms, do: {cut: [broker-1, broker-2]}, for: 669ms}
  - {at: 1035ms, do: {delay: {api: Fetch, kind: response, from: controller(), to: broker-3, by: 1140ms}}, for: 1240ms}
  - {at: 1035ms, do: {elect: {partition: orders/3, leader: broker-2}}}
  - {at: 1354ms, do: {elect: {partition: orders/3}}}
  - {when: {txn.offset.stored: {}}, do: {isolate: pipeline-1}, for: 51457ms}
  - {at: 302ms, do: {crash: standby(1)}, for: 10541ms}
expect: {}
