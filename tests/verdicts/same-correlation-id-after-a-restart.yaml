scenario: same-correlation-id-after-a-restart
title: A request from before a restart is decided after one with the same ID
seed: 900832
cluster:
  brokers: 2
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 4, replication.factor: 2, replicas: [[2, 1], [1, 2], [2, 1], [1, 2]]}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 19, every: 500ms, value: "order {n}"}
    on.restart: next
  billing:
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s}
    subscribe: orders
    process: {takes: "uniform(1ms, 50ms)", effect: charge, sink: {sqlite: payments, inbox: check-first}}
faults:
  - {at: 1426ms, do: {cut: [broker-1, broker-2]}, for: 611ms}
  - {at: 1726ms, do: {elect: {partition: orders/3, leader: broker-2}}}
  - {at: 1987ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 4734ms}
  - {at: 1987ms, do: {elect: {partition: orders/3}}}
  - {after: {offsets.committed: {}, by: 5000ms}, do: {one.of: [{crash: "leader(orders/3)"}, {pause: billing}]}}
  - {when: {record.sent: {node: shop}, nth: 7}, do: {crash: shop}, for: 394ms}
expect: {guarantee: none}
