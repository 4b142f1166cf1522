scenario: deletion-during-a-hold
title: Deletion during a hold
seed: 41515112
cluster:
  brokers: 2
  config: {min.insync.replicas: 2, auto.create.topics.enable: false, broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2}
  disk: memory
  network: {latency: "uniform(1ms, 20ms)"}
  topics:
    orders: {partitions: 4}
    payments: {partitions: 4, replication.factor: 2}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 243, rate: 500/s, partition: 1, value: "order {n}"}
faults:
  - {at: 0ms, do: {hold: {api: Produce, kind: response, to: shop}}, for: 10484ms}
  - {at: 352ms, do: {delete-topic: orders}}
  - {at: 8979ms, do: {create-topic: {topic: orders}}}
expect: {}
