scenario: all-aborted
title: Every transaction is aborted
seed: 27639943
cluster:
  brokers: 3
  config: {unclean.leader.election.enable: true, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 1}
  topics:
    orders: {partitions: 3, replicas: [[2], [3], [1]]}
    payments: {partitions: 4, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]], config: {min.insync.replicas: 2}}
    mails: {partitions: 4}
clients:
  shop:
    producer: {transactional.id: shop-tx, transaction.timeout.ms: 2000}
    send: {topic: payments, count: 13, every: 100ms, start: 200ms, key: "customer-{n % 12}", partition: 3, transaction: {abort: 1}}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest, isolation.level: read_committed}
    subscribe: payments
  mailer:
    instances: 3
    consumer: {group.id: mailer, auto.offset.reset: latest}
    subscribe: payments
faults:
  - {at: 1667ms, do: {delete-records: {partition: payments/3, before: 3}}}
  - {at: 607ms, do: {set-quota: {client: billing, request.percentage: 1}}}
expect: {}
