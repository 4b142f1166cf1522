scenario: removed-replica-is-no-obstacle
title: Removed replica is no obstacle
seed: 29953413
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]]}
    payments: {replication.factor: 2, replicas: [[1, 2]]}
    mails: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    send:
      - {topic: payments, count: 50, every: 200ms, start: 1000ms, key: "{n}", size: 2KiB}
      - {topic: orders, count: 317, key: "{n}", value: "order {n}"}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: payments
    process: {takes: 1ms, effect: charge, commit: {when: after, every: record}}
  mailer:
    consumer: {auto.offset.reset: earliest}
    assign: [mails/0, mails/1]
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}}
  stats:
    profile: librdkafka-1.8
    consumer: {group.id: stats, auto.offset.reset: earliest}
    assign: [payments/0]
    process: {takes: "uniform(1ms, 50ms)", commit: never}
faults:
  - {at: 6802ms, do: {delete-records: {partition: payments/0, before: 2}}}
  - {at: 3895ms, do: {reassign: {partition: payments/0, replicas: [2, 3]}}}
  - {at: 5405ms, do: {shutdown: "leader(payments/0)"}, for: 14824ms}
expect: {}
