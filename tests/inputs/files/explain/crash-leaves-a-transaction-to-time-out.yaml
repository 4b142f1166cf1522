scenario: crash-leaves-a-transaction-to-time-out
title: Crash leaves a transaction to time out
seed: 35284998
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
    payments: {replication.factor: 2, replicas: [[1, 2]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {compression.type: gzip}
    send:
      - {topic: orders, count: 32, every: 200ms, start: 5000ms, partition: 2}
      - {topic: orders, count: 172, every: 1ms, start: 5000ms, key: "customer-{n % 12}"}
    database: {orders: {write: outbox, relay.every: 20ms}}
    on.failure: stop
  web:
    instances: 3
    producer: {transactional.id: web-tx}
    send: {topic: payments, count: 51, key: "{n}", transaction: {records: 3, abort: 4}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0]
    process: {effect: charge, fails: [{record: web-1/2, until: 8s}], on.error: skip, commit: {when: after, every: 5}}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, effect: charge, commit: after}
  stats:
    profile: java-3.0
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 5ms, effect: charge, fails: [{record: shop/4, until: 7s}], on.error: park-key, commit: never}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, group.instance.id: desk}
    producer: {transactional.id: pipeline-tx, transaction.timeout.ms: 7000}
    subscribe: orders
    process: {emit: results, commit: in-transaction, effect: mail}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.offset.stored: {}}, do: {crash: pipeline-1}, for: 35702ms}
  - {when: {txn.changed: {state: Ongoing}}, do: {pause: "coordinator(transaction web-tx-1)"}, for: 200ms}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {answer: NOT_LEADER_OR_FOLLOWER}}
expect: {}
