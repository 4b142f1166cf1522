scenario: send-fails-after-a-restart
title: Send fails after a restart
seed: 29008530
cluster:
  brokers: 3
  config: {compression.type: zstd, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 1}
  network: {latency: "40ms"}
  topics:
    orders: {replication.factor: 3}
clients:
  shop:
    producer: {retries: 0}
    send: {topic: orders, count: 15, every: 500ms, key: all, partition: 0, value: "order {n}"}
    database: {orders: {write: outbox}}
  web:
    profile: java-3.0
    producer: {acks: all, transactional.id: web-tx}
    send: {topic: orders, count: 54, every: 100ms, transaction: {records: 10}}
    on.restart: again
faults:
  - {at: 1548ms, do: {pause: broker-1}, for: 4207ms}
  - {when: {record.sent: {node: shop}}, do: {crash: shop}, for: 2725ms}
  - {when: {txn.begun: {}}, do: {isolate: "leader(orders/0)"}, for: 4291ms}
expect: {}
