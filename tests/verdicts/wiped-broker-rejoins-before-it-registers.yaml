scenario: wiped-broker-rejoins-before-it-registers
title: A wiped broker catches up, registers, and is not eligible when the other replica loses power
# Both replicas had an unclean shutdown, so Kafka may lose the records (KIP-966).
seed: 3732015
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0}
  topics:
    orders: {replication.factor: 2, replicas: [[1, 2]]}
clients:
  shop:
    send: {topic: orders, count: 20, every: 500ms, partition: 0}
    on.failure: ignore
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 100ms, sink: {sqlite: payments, inbox: check-first}, commit: {when: before, every: record}}
  mailer:
    instances: 2
    consumer: {group.id: mailer, auto.offset.reset: earliest, metadata.max.age.ms: 2000, partition.assignment.strategy: cooperative-sticky}
    subscribe: orders
    process: {takes: 100ms, effect: charge, sink: {sqlite: payments-2}}
  stats:
    instances: 2
    consumer: {group.id: stats, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", commit: after}
faults:
  - {at: 2495ms, do: {crash: broker-1}, for: 110ms}
  - {at: 2545ms, do: {wipe: broker-1}}
  - {after: {isr.expanded: {}, by: 10ms}, do: {power-loss: {node: broker-2}}, for: 35785ms}
expect: {guarantee: none}
