scenario: open-transaction-outlasts-an-outage
title: Open transaction outlasts an outage
seed: 23285388
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {offsets.topic.num.partitions: 2, replica.selector.class: RackAwareReplicaSelector, transaction.state.log.num.partitions: 1, transactional.id.expiration.ms: 3000, transaction.remove.expired.transaction.cleanup.interval.ms: 1000}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    mails: {partitions: 3, replication.factor: 3}
clients:
  shop:
    producer: {transactional.id: shop-tx}
    send: {topic: orders, count: 40, every: 200ms, key: "{n}", transaction: {records: 3}}
  billing:
    consumer: {group.id: billing, client.rack: b, isolation.level: read_committed}
    assign: [payments/0, payments/1]
    process: {takes: 5ms, effect: charge}
  mailer:
    consumer: {client.rack: a, isolation.level: read_committed}
    assign: [orders/0, orders/1]
    process: {takes: 5ms, threads: 4, effect: charge, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {lose: {notice: silence}}}
  - {at: 12067ms, do: {power-loss: {node: broker-3}}, for: 13649ms}
expect: {}
