scenario: batch-given-up
title: A producer has given up its batch long before the stall
seed: 26596715
cluster:
  brokers: 3
  config: {log.dirs: "/data/1,/data/2,/data/3", metadata.log.dir: /meta, transaction.state.log.num.partitions: 2}
  disk: nvme
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, request.timeout.ms: 1000, delivery.timeout.ms: 5000, transactional.id: shop-tx}
    send: {topic: orders, count: 28, every: 500ms, key: "{n}", size: 2KiB, transaction: {records: 3}}
    on.failure: alarm
  web:
    instances: 2
    producer: {batch.size: 200B, transactional.id: web-tx}
    send: {topic: orders, count: 11, every: 100ms, start: 1000ms, value: "order {n}", transaction: {abort: 1}}
    on.restart: again
  app:
    producer: {transactional.id: app-tx, transaction.timeout.ms: 8000, request.timeout.ms: 1500}
    send: {topic: orders, count: 116, every: 1ms, start: 5000ms, key: all, partition: 2, transaction: {records: 3}}
faults:
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {delay: 31s}}
  - {when: {txn.opened: {role: leader}}, do: {isolate: broker-2}, for: 75000ms}
expect: {}
