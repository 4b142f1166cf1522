scenario: rack-replica-is-cut-off
title: Rack replica is cut off
seed: 42035261
cluster:
  brokers: [{id: 1, rack: a}, {id: 2, rack: b}, {id: 3, rack: c}]
  config: {min.insync.replicas: 2, num.io.threads: 1, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 1, replica.selector.class: RackAwareReplicaSelector}
  disk: nvme
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2]]}
clients:
  shop:
    producer: {buffer.memory: 32KiB}
    send: {topic: orders, count: 40, every: 100ms, start: 200ms, key: "customer-{n % 12}"}
  web:
    producer: {acks: 0}
    send: {topic: orders, count: 5, rate: 500/s, key: all, size: 100B}
    on.restart: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, group.instance.id: desk, auto.commit.interval.ms: 1000, client.rack: b}
    subscribe: orders
    process: {takes: 100ms, effect: charge}
faults:
  - {at: 2664ms, do: {elect: {partition: orders/0, leader: broker-3}}}
  - {at: 1728ms, do: {cut: [broker-2, broker-3]}, for: 49177ms}
  - {at: 47028ms, do: {crash: broker-2}, for: 6005ms}
expect: {}
