scenario: member-id-that-nobody-received
title: Member id that nobody received
seed: 31293121
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1}
  disk: nvme
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: all, linger.ms: 0, transactional.id: shop-tx}
    send: {topic: orders, count: 99, every: 100ms, start: 5000ms, wait: true, transaction: {records: 50}}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 500ms}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: orders
    process: {takes: 1ms}
  stats:
    instances: 3
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, isolation.level: read_committed}
    subscribe: orders
    process: {effect: charge, commit: {when: after, every: record}}
faults:
  - {when: {message.sent: {api: WriteTxnMarkers, kind: request}}, do: lose}
  - {when: {message.delivered: {api: SyncGroup, kind: request, from: stats-1}}, do: {disk.slow: {node: broker-2}}, for: 57662ms}
  - {when: {message.sent: {api: JoinGroup, kind: response, to: billing-1}}, do: lose}
expect: {}
