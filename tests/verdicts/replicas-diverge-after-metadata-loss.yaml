scenario: replicas-diverge-after-metadata-loss
title: Replicas diverge after the quorum has lost metadata
seed: 10242686
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    payments: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    mails: {replication.factor: 3}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: mails, count: 160, every: 20ms, start: 5000ms, partition: 0}
  web:
    producer: {acks: 1, request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send:
      - {topic: mails, count: 137, rate: 500/s, key: "customer-{n % 12}", size: 100B}
      - {topic: mails, count: 44, every: 1000ms, value: "order {n}", wait: true}
  billing:
    instances: 4
    consumer: {group.id: billing, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments, inbox: check-first}}
faults:
  - {at: 6335ms, do: {crash: broker-2}, for: 3261ms}
  - {at: 6385ms, do: {wipe: broker-2}}
  - {when: {node.started: {}, nth: 2}, do: {pause: "leader(mails/0)"}, for: 8886ms}
  - {at: 6789ms, do: {shutdown: broker-1}, until: {broker.fenced: {}}}
  - {at: 5505ms, do: {shutdown: standby(1)}, for: 12968ms}
expect: {guarantee: none}
