scenario: transaction-never-started
title: A producer dies before its coordinator hears of its transaction
seed: 29197154
cluster:
  brokers: 2
  features: {transaction.version: 1}
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, transaction.state.log.segment.bytes: 2KiB}
  disk: nvme
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[1, 2], [2, 1], [1, 2], [2, 1]]}
clients:
  shop:
    producer: {acks: all, transactional.id: shop-tx, transaction.timeout.ms: 5000}
    send:
      - {topic: orders, count: 22, every: 500ms, key: all, transaction: {records: 3}}
      - {topic: orders, count: 367, transaction: {records: 1}}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: latest}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: {when: after, async: true}}
faults:
  - {when: {marker.appended: {role: leader}}, do: {power-loss: shop}, for: 962ms}
  - {when: {message.sent: {api: EndTxn, kind: request}, nth: 6}, do: {answer: NOT_COORDINATOR}}
  - {when: {message.sent: {api: Produce, kind: response, to: shop}}, do: {delay: 200ms}}
expect: {}
