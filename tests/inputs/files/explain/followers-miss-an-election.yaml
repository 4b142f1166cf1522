scenario: followers-miss-an-election
title: Followers miss an election
seed: 30225575
cluster:
  brokers: 3
  config: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, replica.lag.time.max.ms: 5000, group.initial.rebalance.delay.ms: 0}
  disk: nvme
  topics:
    orders: {partitions: 4, replication.factor: 3, replicas: [[2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1]]}
clients:
  shop:
    producer: {request.timeout.ms: 1000, delivery.timeout.ms: 5000}
    send:
      - {topic: orders, count: 160, every: 20ms, key: "{n}"}
      - {topic: orders, count: 19, every: 100ms, key: "{n}", size: 2KiB}
    database: {orders: {write: queue-first, rollback: [shop/5]}}
faults:
  - {when: {producer.identified: {}}, do: {pause: "follower(orders/2)"}, for: 2842ms}
  - {at: 722ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-3, by: 25943ms}}, for: 26043ms}
  - {at: 722ms, do: {elect: {partition: orders/2, leader: broker-2}}}
  - {at: 1116ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 27810ms}
  - {at: 1116ms, do: {elect: {partition: orders/2}}}
expect: {}
