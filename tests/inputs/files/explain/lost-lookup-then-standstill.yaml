scenario: lost-lookup-then-standstill
title: Lost lookup then standstill
seed: 46969591
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, num.io.threads: 1, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[4, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: 1, retries: 2}
    send: {topic: orders, count: 160, every: 20ms, value: "order {n}"}
    on.failure: alarm
  web:
    producer: {acks: all, retries: 2}
    send: {topic: orders, count: 9, every: 100ms, start: 200ms, key: all, value: "order {n}"}
  app:
    send: {topic: orders, count: 2, start: 5000ms, key: "{n}", value: "order {n}"}
    database: {orders: {write: outbox, relay.every: 1s}}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: latest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {effect: charge, commit: {when: after, every: 5}}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 10, group.protocol: consumer, auto.commit.interval.ms: 1000}
    subscribe: orders
    process: {takes: 5ms, sink: {sqlite: payments, inbox: check-first}}
faults:
  - {when: {message.delivered: {api: ListOffsets, kind: response}}, do: {lose: {notice: silence}}}
  - {when: {record.processed: {}, nth: 40}, do: {pause: "owner(orders/0, billing)"}, for: 19743ms}
expect: {}
