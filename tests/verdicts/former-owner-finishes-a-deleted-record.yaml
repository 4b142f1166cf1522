scenario: former-owner-finishes-a-deleted-record
title: A paused member processes records that were deleted from a batch before its successor came
seed: 3640804
cluster:
  brokers: 1
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  cpu: none
  topics:
    orders: {partitions: 3, replicas: [[1], [1], [1]]}
clients:
  shop:
    send: {topic: orders, count: 33, every: 10ms, partition: 2}
    on.failure: ignore
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10, group.protocol: consumer}
    subscribe: orders
    process: {takes: 500ms, effect: charge, commit: never}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, max.poll.records: 10, session.timeout.ms: 10s}
    subscribe: orders
    process: {sink: {sqlite: payments, inbox: insert-first, ttl: 2s}}
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 20ms, effect: charge, commit: {when: after, every: 5}}
faults:
  - {at: 1917ms, do: {delete-records: {partition: orders/2, before: 3}}}
  - {at: 3506ms, do: {scale: {client: mailer, instances: 0}}}
  - {at: 5506ms, do: {reset-offsets: {group: mailer, topic: orders, to: latest}}}
  - {at: 6506ms, do: {scale: {client: mailer, instances: 2}}}
  - {when: {record.processed: {}, nth: 19}, do: {pause: "owner(orders/2, billing)"}, for: 55568ms}
expect: {}
