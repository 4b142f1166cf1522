scenario: input-compacted-after-an-abort
title: Compaction removes input between two attempts to process it
# A record that was replaced needs no output.
seed: 8000728
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 2, replication.factor: 3, config: {cleanup.policy: compact, segment.bytes: 500B, min.cleanable.dirty.ratio: 0.1}}
    payments: {partitions: 2, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    instances: 3
    producer: {acks: 1, max.in.flight.requests.per.connection: 1, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 34, every: 50ms, key: "customer-{n % 12}"}
  web:
    instances: 3
    producer: {retries: 0, request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 26, rate: 500/s, start: 200ms, key: "customer-{n % 12}"}
  app:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 2000}
    send: {topic: payments, count: 48, every: 1ms, start: 5000ms}
  billing:
    profile: librdkafka-2.0
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {takes: 500ms, threads: {count: 4, by: key}, effect: charge}
  pipeline:
    instances: 2
    consumer: {group.id: pipeline, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 6000}
    subscribe: orders
    process: {emit: results, commit: in-transaction}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {at: 527ms, do: {crash: broker-3}, for: ever}
  - {at: 4494ms, do: {wipe: broker-3}}
  - {at: 4504ms, do: {start: broker-3}}
  - {when: {txn.ending: {}}, do: {shutdown: pipeline-1}, for: 200ms}
expect: {guarantee: none}
