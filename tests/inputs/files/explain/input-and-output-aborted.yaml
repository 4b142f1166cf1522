scenario: input-and-output-aborted
title: Input and output aborted
seed: 48440359
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, controlled.shutdown.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, transactional.id: shop-tx}
    send: {topic: orders, count: 12, every: 1000ms, key: "customer-{n % 12}", transaction: {abort: 1}}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", threads: 4, effect: charge, commit: {when: after, async: true}}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 6000}
    subscribe: orders
    process: {emit: results, commit: in-transaction, abort: 1}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {hw.advanced: {}, nth: 6}, do: {one.of: [{crash: broker-1}, {pause: pipeline-1}]}, for: 535ms}
expect: {}
