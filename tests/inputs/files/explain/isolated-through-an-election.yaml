scenario: isolated-through-an-election
title: Isolated through an election
seed: 38030198
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}, {id: 4, rack: a}, {id: 5, rack: b}]
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[4, 5], [5, 1]]}
clients:
  shop:
    instances: 3
    send: {topic: orders, count: 218, every: 1ms, start: 200ms, key: "customer-{n % 12}", size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, client.rack: c}
    subscribe: orders
    process: {takes: 20ms, commit: after}
  mailer:
    consumer: {group.id: mailer, auto.offset.reset: earliest, client.rack: c}
    assign: [orders/0]
    process: {takes: 20ms, commit: after}
  stats:
    consumer: {auto.offset.reset: earliest, client.rack: a}
    assign: [orders/0, orders/1]
    process: {effect: charge}
faults:
  - {at: 373ms, do: {crash: broker-5}, for: 10379ms}
  - {at: 237ms, do: {isolate: shop-1}, for: 45070ms}
expect: {}
