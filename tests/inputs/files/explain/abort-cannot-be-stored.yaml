scenario: abort-cannot-be-stored
title: Abort cannot be stored
seed: 41050051
cluster:
  brokers: 2
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
clients:
  shop:
    producer: {linger.ms: 50, transactional.id: shop-tx, transaction.timeout.ms: 7000}
    send:
      - {topic: orders, count: 160, every: 20ms, key: all, partition: 0, size: 100B, transaction: {records: 10}}
      - {topic: orders, count: 57, every: 100ms, key: "customer-{n % 12}", partition: 0, transaction: {records: 3}}
  web:
    producer: {max.block.ms: 2000, transactional.id: web-tx}
    send: {topic: orders, count: 53, every: 1ms, transaction: {records: 1}}
  billing:
    consumer: {group.id: billing, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 100ms}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {delay: 2s}}
  - {at: 1430ms, do: {cut: [broker-1, broker-2]}, for: 56459ms}
  - {at: 46730ms, do: {crash: broker-1}, for: 12435ms}
  - {at: 2936ms, do: {reassign: {partition: orders/0, replicas: [2, 1]}}}
expect: {}
