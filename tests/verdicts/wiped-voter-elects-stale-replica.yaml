# vacuous
scenario: wiped-voter-elects-stale-replica
title: A quorum that lost metadata to a wiped voter elects a replica that had left the ISR
seed: 9510343
cluster:
  brokers: 3
  controllers: {combined: 3}
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {replication.factor: 3, replicas: [[3, 1, 2]]}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {delivery.timeout.ms: 40s}
    send: {topic: orders, count: 160, every: 20ms, key: "{n}", size: 100B}
  web:
    producer: {acks: all}
    send: {topic: orders, count: 18, every: 1ms}
    on.failure: alarm
  billing:
    profile: java-3.0
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: 20ms, commit: before}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, fetch.max.wait.ms: 50, partition.assignment.strategy: sticky}
    subscribe: orders
  stats:
    consumer: {group.id: stats, auto.offset.reset: earliest, partition.assignment.strategy: sticky}
    subscribe: orders
    process: {takes: 500ms, effect: charge, sink: {sqlite: payments, inbox: insert-first}, commit: after}
faults:
  - {at: 2256ms, do: {crash: broker-3}}
  - {at: 5545ms, do: {wipe: broker-3}}
  - {at: 5555ms, do: {start: broker-3}}
  - {at: 1469ms, do: {clock.drift: {node: broker-3, ppm: -569}}, for: 5493ms}
  - {at: 1247ms, do: {shutdown: broker-1}, for: 937ms}
  - {at: 4945ms, do: {shutdown: broker-2}, for: 2959ms}
  - {at: 11181ms, do: {shutdown: broker-3}, for: 861ms}
  - {at: 1602ms, do: {power-loss: controller()}, for: 18419ms}
  - {at: 6602ms, do: {isolate: controller()}, for: 13419ms}
  - {at: 1052ms, do: {reassign: {partition: orders/0, replicas: [1, 3, 2]}}}
  - {when: {reassignment.started: {}}, do: {reassign: {partition: orders/0, cancel: true}}}
expect: {guarantee: none}
