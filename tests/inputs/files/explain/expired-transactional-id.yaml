scenario: expired-transactional-id
title: An idle transactional ID expires
seed: 22648294
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    send: {topic: orders, count: 29, every: 200ms, key: "customer-{n % 12}"}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, check.crcs: false, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, sink: {sqlite: payments, inbox: insert-first}, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 5ms}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, fails: [{record: shop/6, until: 10s}], on.error: retry, commit: after}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 2000}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 40ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: {delay: 2s}}
  - {when: {record.processed: {}, nth: 2}, do: {crash: "owner(orders/1, stats)"}, for: 3184ms}
  - {at: 1222ms, do: {scale: {client: mailer, instances: 2}}}
expect: {}
