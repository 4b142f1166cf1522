scenario: poll-ends-at-the-last-commit
title: After a truncation, a consumer that commits first polls up to its last commit
seed: 3083275
cluster:
  brokers: 1
  config: {log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
    payments: {partitions: 3, config: {min.insync.replicas: 1}}
clients:
  shop:
    profile: librdkafka-1.8
    send: {topic: payments, count: 33, every: 100ms, key: "customer-{n % 12}", value: "order {n}"}
    on.restart: again
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: payments
    process: {effect: charge, commit: before}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest}
    subscribe: payments
    process: {takes: 20ms, effect: charge, commit: before}
faults:
  - {at: 1422ms, do: {crash: broker-1}, for: 46446ms}
  - {at: 1472ms, do: {wipe: broker-1}}
expect: {guarantee: none}
