scenario: crash-of-a-broker-that-is-down
title: Crash of a broker that is down
seed: 24959993
cluster:
  brokers: 5
  config: {replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, transaction.state.log.num.partitions: 1}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 5], [4, 5, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {partitioner.ignore.keys: true}
    send: {topic: orders, count: 81, every: 100ms, key: "customer-{n % 12}", value: "order {n}", wait: true}
    on.failure: alarm
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms, effect: charge, sink: {sqlite: payments}, commit: after}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.instance.id: desk}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 8000}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: 3}}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 4229ms, do: {cut: [brokers, billing-2]}, for: 12543ms}
  - {at: 917ms, do: {cut: [broker-3, broker-4]}, for: 19552ms}
  - {at: 917ms, do: {cut: [broker-3, broker-5]}, for: 18275ms}
  - {at: 8717ms, do: {crash: broker-3}, for: 13036ms}
  - {when: {message.delivered: {api: FindCoordinator, kind: request, from: billing-1}}, do: {lose: {notice: silence}}}
  - {at: 6152ms, do: {reassign: {partition: orders/1, replicas: [2, 4, 5], throttle: 20KB/s}}}
  - {at: 6162ms, do: {crash: "leader(orders/1)"}, for: 5447ms}
expect: {}
