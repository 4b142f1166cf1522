scenario: busy-with-other-partitions
title: Busy with other partitions
seed: 24822397
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 4, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {acks: all, buffer.memory: 32KiB}
    send:
      - {topic: orders, count: 9, every: 500ms, start: 5000ms}
      - {topic: payments, count: 9, every: 10ms, key: "customer-{n % 12}", value: "order {n}"}
    database: {payments: {write: database-first}}
  web:
    producer: {acks: all}
    send: {topic: orders, count: 41, every: 50ms, key: "customer-{n % 12}", size: 2KiB}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments}, commit: with-output}
  mailer:
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1, orders/2]
    process: {takes: 5ms, effect: charge}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: {when: after, every: record}}
faults:
  - {at: 6652ms, do: {cut: ["leader(orders/2)", "follower(orders/2, 1)"]}, for: 12895ms}
  - {at: 6652ms, do: {cut: ["leader(orders/2)", "follower(orders/2, 2)"]}, for: 11210ms}
  - {at: 8452ms, do: {crash: "leader(orders/2)"}, for: 1952ms}
  - {when: {group.rebalanced: {}}, do: {cut: [broker-1, controller-1]}, for: 9337ms}
  - {when: {message.sent: {api: BrokerHeartbeat, kind: request}}, do: {hold: {}}, for: 20549ms}
expect: {}
