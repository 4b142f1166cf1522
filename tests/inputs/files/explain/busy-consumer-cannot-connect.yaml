scenario: busy-consumer-cannot-connect
title: Busy consumer cannot connect
seed: 31913264
cluster:
  brokers: 5
  config: {auto.leader.rebalance.enable: false, offsets.topic.num.partitions: 2}
  disk: nvme
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[5, 1, 2], [1, 2, 3], [2, 3, 4], [3, 4, 5]]}
    payments: {partitions: 2, replication.factor: 3, replicas: [[2, 3, 4], [3, 4, 5]]}
clients:
  shop:
    producer: {compression.type: snappy}
    send: {topic: orders, count: 160, every: 20ms, key: "customer-{n % 12}", size: 100B}
    on.restart: resend
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 10}
    subscribe: [orders, payments]
    process: {takes: 500ms, threads: {count: 2, by: partition}}
faults:
  - {at: 9172ms, do: {elect: {partition: orders/2, leader: broker-3}}}
  - {at: 2346ms, do: {scale: {client: billing, instances: 3}}}
  - {at: 1599ms, do: {power-loss: broker-1}, for: ever}
  - {at: 21028ms, do: {wipe: broker-1}}
  - {at: 21038ms, do: {start: broker-1}}
expect: {}
