scenario: success-replaced-by-an-error
title: A fault replaces a successful response with an error
seed: 10222344
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, transaction.state.log.num.partitions: 2}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1]]}
    payments: {partitions: 3, replicas: [[3], [4], [1]]}
    mails: {partitions: 2, replication.factor: 3, replicas: [[3, 4, 1], [4, 1, 2]]}
clients:
  shop:
    producer: {acks: all, transactional.id: shop-tx, request.timeout.ms: 1500}
    send: {topic: orders, count: 372, start: 1000ms, key: all, partition: 1, size: 2KiB, transaction: {records: 50}}
    on.restart: next
  web:
    instances: 2
    producer: {acks: 1, retries: 0}
    send:
      - {topic: orders, count: 15, rate: 500/s, start: 5000ms, key: "customer-{n % 12}"}
      - {topic: payments, count: 217, every: 10ms, key: "customer-{n % 12}", partition: 0, value: "order {n}"}
    database: {payments: {write: queue-first}}
  app:
    instances: 2
    producer: {linger.ms: 0, transactional.id: app-tx, transaction.timeout.ms: 4000}
    send:
      - {topic: payments, count: 32, rate: 500/s, start: 5000ms, value: "order {n}"}
      - {topic: payments, count: 360, key: "customer-{n % 12}", transaction: {records: 2}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {effect: charge, commit: {when: before, every: record}}
faults:
  - {when: {message.sent: {api: Produce, kind: response}, nth: 5}, do: {answer: NOT_LEADER_OR_FOLLOWER}}
  - {when: {message.sent: {api: Produce, kind: request}}, do: {lose: {notice: silence}}}
  - {at: 1000ms, do: {crash-at: {node: broker-4, operation: 1, applied: part}}, for: 6200ms}
expect: {guarantee: none}
