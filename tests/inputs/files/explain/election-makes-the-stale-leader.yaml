scenario: election-makes-the-stale-leader
title: Election makes the stale leader
seed: 41126820
cluster:
  brokers: 3
  controllers: 4
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}
  network: {latency: "40ms"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3]]}
clients:
  shop:
    producer: {acks: 0}
    send: {topic: orders, count: 49, every: 100ms, key: all, size: 2KiB}
faults:
  - {at: 1262ms, do: {crash: broker-1}, for: 1687ms}
  - {at: 4016ms, do: {crash: broker-2}, for: 1593ms}
  - {at: 8512ms, do: {crash: broker-3}, for: 2142ms}
  - {at: 853ms, do: {cut: [broker-2, broker-3]}, for: 575ms}
  - {at: 1153ms, do: {delay: {api: Fetch, kind: response, from: controller(), to: broker-1, by: 10ms}}, for: 110ms}
  - {at: 1153ms, do: {elect: {partition: orders/0, leader: broker-3}}}
  - {at: 1378ms, do: {hold: {api: Fetch, kind: response, from: controller(), to: broker-3}}, for: 1181ms}
  - {at: 1378ms, do: {elect: {partition: orders/0}}}
  - {at: 3621ms, do: {cut: [controller(), standby(1)]}, for: 10797ms}
  - {at: 3621ms, do: {cut: [controller(), standby(2)]}, for: 10797ms}
  - {at: 3631ms, do: {create-topic: {topic: in-flight}}}
expect: {}
