scenario: partitioner-is-bypassed
title: Partitioner is bypassed
seed: 48328955
cluster:
  brokers: 3
  config: {offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  disk: none
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    instances: 2
    producer: {partitioner.ignore.keys: true}
    send: {topic: orders, count: 160, every: 50ms, key: "customer-{n % 12}", partition: 0, size: 2KiB}
  web:
    send: {topic: orders, count: 51, every: 1000ms, size: 100B}
    database: {orders: {write: outbox, relay.every: 1s}}
    on.failure: alarm
  app:
    send: {topic: orders, count: 105, rate: 500/s, key: "customer-{n % 12}", value: "order {n}"}
    on.failure: resend
  billing:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2, orders/3]
    process: {takes: 5ms}
faults:
  - {every: "uniform(1s, 5s)", to: 10987ms, do: {crash: "leader(orders/0)"}}
  - {when: {message.sent: {api: BrokerHeartbeat, kind: response}, nth: 3}, do: {hold: {}}, for: 200ms}
expect: {}
