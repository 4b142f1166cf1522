scenario: input-topic-deleted-before-the-commit
title: The input topic is deleted while a transaction is committed
# The output is committed, but the offsets went with the topic.
seed: 9119169
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 3}
  network: {latency: "2ms"}
  topics:
    orders: {replication.factor: 3, replicas: [[1, 2, 3]]}
    results: {partitions: 2, replication.factor: 3}
clients:
  shop:
    producer: {acks: all, compression.type: gzip}
    send: {topic: orders, count: 160, every: 20ms, start: 1000ms, key: "customer-{n % 12}", size: 100B}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 5ms, threads: {count: 4, by: key}, effect: charge, commit: {when: after, every: record}}
  mailer:
    consumer: {auto.offset.reset: latest, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 5ms, fails: [{record: shop/3, until: 13s}], on.error: retry}
  stats:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge}
  pipeline:
    instances: 3
    consumer: {group.id: pipeline, auto.offset.reset: earliest, isolation.level: read_committed, max.poll.records: 5}
    producer: {transactional.id: pipeline-tx}
    subscribe: orders
    process: {emit: results, commit: {when: in-transaction, every: record}, takes: 19ms}
  ledger:
    consumer: {group.id: ledger, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: results
    process: {effect: book, commit: before}
faults:
  - {when: {txn.offset.stored: {}}, do: {pause: pipeline-1}, for: 8461ms}
  - {when: {txn.opened: {role: leader}}, do: {shutdown: "coordinator(transaction pipeline-tx-1)"}, for: 10ms}
  - {at: 1319ms, do: {delete-topic: orders}}
  - {at: 1689ms, do: {create-topic: {topic: orders}}}
expect: {guarantee: none}
