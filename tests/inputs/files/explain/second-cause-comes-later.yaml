scenario: second-cause-comes-later
title: Second cause comes later
seed: 29053383
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, auto.leader.rebalance.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 3}
  disk: memory
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]], config: {unclean.leader.election.enable: true}}
    payments: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {compression.type: gzip, transactional.id: shop-tx, transaction.timeout.ms: 6000, request.timeout.ms: 1500}
    send: {topic: payments, count: 24, every: 1ms}
  web:
    producer: {acks: 1, delivery.timeout.ms: 40s}
    send: {topic: orders, count: 116, rate: 500/s, start: 1000ms, value: "order {n}", wait: true}
  billing:
    consumer: {group.id: billing, group.protocol: consumer, isolation.level: read_committed}
    subscribe: payments
    process: {effect: charge}
  mailer:
    instances: 4
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: payments
    process: {effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: after}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 8000, request.timeout.ms: 1500}
    subscribe: payments
    process: {emit: results, commit: in-transaction, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.ended: {}}, do: {isolate: "coordinator(transaction pipeline-tx-1)"}, for: 75000ms}
  - {at: 17ms, do: {clock.drift: {node: pipeline-2, ppm: 316}}, for: 34707ms}
  - {at: 6ms, do: {cut: [broker-1, broker-2]}, for: 573ms}
  - {at: 306ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-3, by: 1141ms}}, for: 1241ms}
  - {at: 306ms, do: {elect: {partition: payments/0, leader: broker-2}}}
  - {at: 529ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 2667ms}
  - {at: 529ms, do: {elect: {partition: payments/0}}}
expect: {}
