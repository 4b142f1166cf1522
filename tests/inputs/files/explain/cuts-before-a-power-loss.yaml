scenario: cuts-before-a-power-loss
title: Cuts before a power loss
seed: 37855378
cluster:
  brokers: 3
  config: {controlled.shutdown.enable: false, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, log.dirs: "/data/1,/data/2", metadata.log.dir: /meta}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
    payments: {replication.factor: 3, replicas: [[2, 3, 1]]}
    mails: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    producer: {acks: 0}
    send:
      - {topic: orders, count: 123, every: 1ms, start: 200ms, key: "{n}", size: 2KiB, wait: true}
      - {topic: orders, count: 6, every: 1ms, size: 2KiB}
    database: {orders: {write: database-first}}
  billing:
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s, auto.commit.interval.ms: 1000}
    subscribe: mails
    process: {takes: 1ms}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.partition.fetch.bytes: 1KiB, partition.assignment.strategy: sticky}
    subscribe: [orders, payments]
    process: {takes: 20ms, effect: charge}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: [orders, payments]
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments, inbox: check-first}, commit: stored}
faults:
  - {at: 220ms, do: {cut: [broker-2, broker-3]}, for: 5974ms}
  - {at: 220ms, do: {cut: [broker-2, broker-1]}, for: 6582ms}
  - {at: 2020ms, do: {power-loss: broker-2}, for: 3593ms}
  - {when: {record.processed: {}, nth: 11}, do: {pause: "owner(orders/0, mailer)"}, for: 50820ms}
  - {at: 5822ms, do: {scale: {client: mailer, instances: 0}}}
  - {at: 7822ms, do: {reset-offsets: {group: mailer, topic: orders, to: earliest}}}
  - {at: 8822ms, do: {scale: {client: mailer, instances: 1}}}
expect: {}
