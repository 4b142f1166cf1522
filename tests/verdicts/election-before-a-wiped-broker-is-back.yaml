scenario: election-before-a-wiped-broker-is-back
title: Both replicas are wiped, and one is elected before the other has created its log
seed: 3073071
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 2}
  topics:
    orders: {partitions: 2, replication.factor: 2, replicas: [[1, 2], [2, 1]]}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {acks: all}
    send: {topic: orders, count: 132, every: 100ms, start: 1000ms, key: "customer-{n % 12}", value: "order {n}"}
  billing:
    profile: librdkafka-1.8
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {effect: charge}
faults:
  - {at: 4315ms, do: {shutdown: broker-1}}
  - {at: 9315ms, do: {wipe: broker-1}}
  - {at: 9325ms, do: {start: broker-1}}
  - {at: 3294ms, do: {cut: [broker-2, broker-1]}, for: 548ms}
  - {at: 3594ms, do: {elect: {partition: orders/1, leader: broker-1}}}
  - {at: 3792ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-1}}, for: 11504ms}
  - {at: 3792ms, do: {elect: {partition: orders/1}}}
  - {at: 6990ms, do: {power-loss: broker-2}}
  - {at: 7280ms, do: {wipe: broker-2}}
  - {at: 7290ms, do: {start: broker-2}}
expect: {guarantee: none}
