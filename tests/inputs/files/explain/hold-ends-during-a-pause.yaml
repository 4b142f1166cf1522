scenario: hold-ends-during-a-pause
title: Hold ends during a pause
seed: 43561870
cluster:
  brokers: 3
  config: {min.insync.replicas: 2, replica.lag.time.max.ms: 1000, offsets.topic.num.partitions: 2, log.dirs: "/data/1,/data/2,/data/3"}
  topics:
    orders: {partitions: 3, replication.factor: 3, replicas: [[3, 1, 2], [1, 2, 3], [2, 3, 1]]}
    payments: {replication.factor: 3}
clients:
  shop:
    instances: 3
    producer: {acks: 1}
    send: {topic: orders, count: 31, every: 100ms, key: "customer-{n % 12}"}
    database: {orders: {write: database-first}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: latest}
    subscribe: orders
faults:
  - {at: 768ms, do: {delay: {api: Fetch, kind: response, from: controller-1, to: broker-3, by: 1865ms}}, for: 1965ms}
  - {at: 768ms, do: {elect: {partition: orders/1, leader: broker-2}}}
  - {at: 958ms, do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}, for: 4113ms}
  - {at: 958ms, do: {elect: {partition: orders/1}}}
  - {at: 8631ms, do: {power-loss: broker-3}}
  - {at: 35400ms, do: {wipe: broker-3}}
  - {at: 35410ms, do: {start: broker-3}}
  - {at: 1114ms, do: {pause: any(broker)}, until: {leader.elected: {}}}
expect: {}
