scenario: rebootstrap-finds-a-former-leader
title: After a rebootstrap, a consumer trusts a former leader
seed: 10269072
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, num.io.threads: 1, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1}
  disk: none
  topics:
    orders: {partitions: 3, replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 1, partitioner.ignore.keys: true}
    send: {topic: orders, count: 34, every: 100ms, key: "customer-{n % 12}"}
    database: {orders: {write: database-first}}
    on.restart: next
  web:
    profile: librdkafka-1.8
    producer: {acks: all}
    send: {topic: orders, count: 25, every: 100ms, key: "{n}", size: 100B}
  app:
    producer: {acks: all}
    send: {topic: orders, count: 16, every: 1000ms, start: 1000ms, key: all, size: 100B, wait: true}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1, isolation.level: read_committed}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, commit: after}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: in-transaction, takes: 31ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 579ms, do: {cut: ["leader(orders/2)", "follower(orders/2, 1)"]}, for: 55057ms}
  - {at: 579ms, do: {cut: ["leader(orders/2)", "follower(orders/2, 2)"]}, for: 55133ms}
  - {at: 45879ms, do: {crash: "leader(orders/2)"}, for: 200ms}
  - {at: 690ms, do: {shutdown: controller()}, for: 11983ms}
  - {at: 5690ms, do: {isolate: controller()}, for: 6983ms}
expect: {}
