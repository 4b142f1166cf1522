# vacuous
scenario: first-batch-overtaken-on-a-deposed-leader
title: A deposed leader accepts a later batch as the first, and is elected again
# The producer bumps its epoch, and resends that batch after the earlier ones.
seed: 9004294
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1}
  network: {latency: "2ms"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    send: {topic: payments, count: 30, every: 50ms, key: "customer-{n % 12}", size: 100B}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: payments
    process: {takes: 20ms, effect: charge, sink: {sqlite: payments, inbox: insert-first, ttl: 2s}, commit: stored}
  mailer:
    profile: java-3.0
    consumer: {group.id: mailer, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}
    assign: [payments/0, payments/1]
    process: {takes: 5ms, effect: charge, sink: {sqlite: payments-2, inbox: insert-first}}
faults:
  - {at: 704ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-2, by: 16660ms}}, for: 16760ms}
  - {at: 704ms, do: {elect: {partition: payments/1, leader: broker-1}}}
  - {at: 733ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 19298ms}
  - {at: 733ms, do: {elect: {partition: payments/1}}}
  - {at: 308ms, do: {crash-at: {node: broker-2, operation: 1, applied: whole}}, for: 53852ms}
  - {at: 513ms, do: {cut: [broker-3, broker-1]}, for: 56082ms}
  - {at: 45813ms, do: {crash: broker-3}, for: 1528ms}
expect: {}
