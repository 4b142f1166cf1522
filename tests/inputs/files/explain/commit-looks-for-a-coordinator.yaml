scenario: commit-looks-for-a-coordinator
title: Commit looks for a coordinator
seed: 22650337
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1}
  cpu: none
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    instances: 2
    producer: {acks: 1, batch.size: 200B}
    send: {topic: orders, count: 160, every: 50ms, start: 200ms, key: "customer-{n % 12}"}
  web:
    producer: {transactional.id: web-tx, request.timeout.ms: 1500}
    send:
      - {topic: orders, count: 81, every: 1ms, transaction: {records: 1}}
      - {topic: orders, count: 42, rate: 500/s, transaction: {records: 10, abort: 4}}
    on.restart: resend
  app:
    producer: {acks: 1, retries: 2}
    send: {topic: orders, count: 315, rate: 500/s, start: 200ms, key: "customer-{n % 12}", size: 100B}
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: after}
faults:
  - {at: 10590ms, do: {power-loss: {node: any(broker)}}, for: 1791ms}
  - {when: {txn.opened: {role: leader}}, do: {crash: web}, for: 200ms}
  - {when: {message.sent: {api: EndTxn, kind: request}}, do: {answer: NOT_COORDINATOR}}
expect: {}
