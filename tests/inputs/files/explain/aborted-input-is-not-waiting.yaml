scenario: aborted-input-is-not-waiting
title: A processor aborts and continues
seed: 27926868
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 2}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: 0, retries: 0}
    send: {topic: orders, count: 27, every: 500ms, key: "{n}", size: 2KiB}
  billing:
    profile: librdkafka-1.8
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", fails: [{record: shop/6, until: 18s}], on.error: park-key}
  pipeline:
    instances: 1
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 3000}
    subscribe: orders
    process: {emit: results, commit: auto, abort: 3, on.abort: continue}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 15537ms, do: {pause: shop}, for: 23683ms}
  - {when: {message.sent: {api: Produce, kind: response}}, do: lose}
expect: {}
